package io.rvi.bench.cli;

import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.engine.RunReport;
import io.rvi.bench.internal.engine.Trial;
import io.rvi.bench.internal.engine.TrialRunner;
import io.rvi.bench.internal.fleet.Fleet;
import java.nio.file.Path;
import java.util.List;

/** Runs a list of trials and reports each. It stops early only if a host is lost. */
final class TrialLoop {
  private final TrialRunner runner;
  private final RunProgress progress;
  private final Plan plan;
  private final Path bundle;

  TrialLoop(TrialRunner runner, RunProgress progress, Plan plan, Path bundle) {
    this.runner = runner;
    this.progress = progress;
    this.plan = plan;
    this.bundle = bundle;
  }

  /** Returns the findings, which are incomplete if a host was lost. */
  Findings run(List<Trial> trials) throws InterruptedException {
    for (int i = 0; i < trials.size(); i++) {
      Trial trial = trials.get(i);
      Findings before = runner.findings();
      if (i > 0 && trials.get(i - 1).task().isEarly() && !trial.task().isEarly()) {
        new RunReport(new RunData(plan, before, bundle))
            .early(progress.width())
            .forEach(progress::say);
        progress.say("");
      }
      progress.began(trial, i + 1, trials.size());
      String summary = runner.run(plan.seed(), trial);
      // A silent host looks like a crashed node, so nothing of this trial counts.
      if (Fleet.current().lost().isPresent()) {
        progress.say("a host was lost, so the whole step is discarded and the run ends");
        return before;
      }
      progress.ended(trial, summary);
    }
    runner.finish();
    return runner.findings();
  }
}
