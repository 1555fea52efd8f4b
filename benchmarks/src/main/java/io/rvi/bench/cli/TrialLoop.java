package io.rvi.bench.cli;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.run.Trial;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.trial.FindingsLog;
import io.rvi.bench.trial.ProcessEnd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Runs the unfinished trials, reports each one, and records it in the journal so that the run can
 * be resumed. If {@code printsEarlyTable} is true, the loop prints the results of the failure
 * trials before it starts the load trials, which take much longer.
 */
record TrialLoop(
    TrialRunner runner,
    Fleet fleet,
    RunProgress progress,
    Plan plan,
    ResumeJournal journal,
    boolean printsEarlyTable) {

  /**
   * Runs the remaining trials and returns the findings. The findings are incomplete if a host was
   * lost or the process is shutting down.
   */
  Findings run(Agenda<Trial> agenda) throws InterruptedException {
    List<Agenda.Item<Trial>> trials = agenda.executions();
    progress.expect(trials.stream().map(Agenda.Item::weight).toList());
    for (int i = journal.finished().size(); i < trials.size(); i++) {
      Trial trial = trials.get(i).trial();
      Findings before = runner.findings();
      if (printsEarlyTable && i > 0 && startsSecondHalf(trials.get(i - 1).trial(), trial)) {
        new RunReport(new RunData(plan, before, journal.bundle()))
            .early(progress.width())
            .forEach(progress::say);
        progress.say("");
      }
      progress.began(trial.name(), trial.experiment() + " experiment", i + 1, trials.size());
      String summary = runner.run(plan.seed(), trial, progress::phase);
      // A lost host looks like a crashed node, so the whole trial is discarded.
      if (fleet.lost().isPresent()) {
        progress.say("a host was lost, so the whole step is discarded and the run ends");
        write(() -> journal.discardUnfinished(note -> progress.say("note: " + note)));
        return before;
      }
      // The shutdown hooks kill the nodes, and the resulting failures must not be recorded as the
      // trial's result.
      if (ProcessEnd.hasBegun()) {
        return before;
      }
      Findings added = runner.since(before);
      write(() -> journal.finish(added));
      progress.ended(trial, summary, FindingsLog.hasFailure(added));
    }
    runner.finish();
    return runner.findings();
  }

  private static boolean startsSecondHalf(Trial previous, Trial next) {
    return previous.task().isEarly() && !next.task().isEarly();
  }

  /** A change to the journal or its bundle. */
  private interface Change {
    void apply() throws IOException;
  }

  private static void write(Change change) {
    try {
      change.apply();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
