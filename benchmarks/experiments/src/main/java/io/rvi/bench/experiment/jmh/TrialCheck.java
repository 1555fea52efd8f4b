package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.verify.RawCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.apache.commons.math3.util.Precision;

/** Checks an entry of JMH's results against the samples that its trials stored. */
record TrialCheck(RunData run, RawCheck check, JmhEntry entry) {
  private static final String RESULTS = "raw/" + JmhPlan.FILE;

  /**
   * The tolerance for comparing values. A batch's mean varies slightly with the order of addition.
   */
  private static final double RELATIVE_ERROR_MAX = 1e-9;

  void verify() {
    Combination combination = entry.combination();
    String parent = "jmh/" + Combination.directory(combination.benchmark(), combination.params());
    List<Map<String, TrialScores.Value>> trials = new ArrayList<>();
    while (run.hasDirectory(RawCheck.directory(parent, trials.size()))) {
      String directory = RawCheck.directory(parent, trials.size());
      try {
        trials.add(derive(directory));
      } catch (IOException e) {
        check.complain(directory, "cannot be read: " + e.getMessage());
        return;
      }
    }
    if (!entry.ranksRightly(50) || !entry.ranksRightly(99)) {
      check.complain(RESULTS, "a percentile of " + entry.name() + " contradicts its histogram");
    }
    if (entry.hasSamples() && trials.size() < entry.trials()) {
      check.complain("raw/" + parent, "lacks the samples of a trial in " + RESULTS);
    }
    trials.stream()
        .flatMap(trial -> trial.keySet().stream())
        .distinct()
        .filter(label -> !follows(label, trials))
        .forEach(label -> check.complain(RESULTS, label + " does not follow from raw/" + parent));
  }

  /**
   * Checks a trial as if it were a run with one repetition, and returns the results derived from
   * it.
   */
  private Map<String, TrialScores.Value> derive(String directory) throws IOException {
    boolean isPaired = entry.combination().isPaired();
    String own = isPaired ? directory : directory + entry.combination().cells().get(0).name() + "/";
    if (!isPaired && !run.has(own + TrialScores.FINDINGS)) {
      if (JmhPlan.of(run).storesFindings()
          && entry.hasSamples()
          && entry.completeForks() == entry.combination().forks()) {
        throw new IOException(TrialScores.FINDINGS + " is missing");
      }
      // Earlier releases stored no findings for a trial that measured only one cell.
      return entry.hasCrashes() ? recount(own) : Map.of();
    }
    Plan plan = RunFiles.plan(Files.readString(run.path(own + TrialScores.PLAN)));
    Findings findings =
        RunFiles.read(Files.readString(run.path(own + TrialScores.FINDINGS)), Findings.class);
    RunData trial = run.part(plan, findings);
    RawCheck moved =
        check.ofPart(trial, path -> path.replaceFirst("^raw/([^/]+)/f00/", directory + "$1/"));
    Analyses.all().stream()
        .filter(analysis -> !(analysis instanceof JmhAnalysis))
        .forEach(analysis -> analysis.check(trial, moved));
    if (findings.cells().isEmpty()) {
      throw new IOException(TrialScores.FINDINGS + " has no cell");
    }
    return isPaired ? TrialScores.paired(plan, findings) : TrialScores.of(findings.cells().get(0));
  }

  /**
   * Recomputes a trial's results from its histories. An unreadable history is tolerated if a fork
   * failed, because a failed trial may leave an unfinished history and reports no result to JMH.
   */
  private Map<String, TrialScores.Value> recount(String directory) throws IOException {
    try {
      return TrialScores.ofHistories(run, directory);
    } catch (IOException e) {
      if (entry.completeForks() == entry.combination().forks()) {
        throw e;
      }
      return Map.of();
    }
  }

  /**
   * Returns whether JMH's values for a label match the values derived from the trials, in order.
   * JMH may have fewer values, because warm-ups and failed trials store samples but are not
   * reported.
   */
  private boolean follows(String label, List<Map<String, TrialScores.Value>> trials) {
    Deque<Double> reported = new ArrayDeque<>(entry.reported(label));
    boolean mayOmit =
        trials.size() > entry.trials() || (reported.isEmpty() && !JmhPlan.of(run).storesFindings());
    if (!reported.isEmpty()
        && trials.stream()
            .flatMap(trial -> Stream.ofNullable(trial.get(label)))
            .noneMatch(value -> value.unit().equals(entry.unitOf(label)))) {
      return false;
    }
    for (int i = 0; i + entry.batch() <= trials.size(); i += mayOmit ? 1 : entry.batch()) {
      OptionalDouble derived =
          trials.subList(i, i + entry.batch()).stream()
              .flatMap(trial -> Stream.ofNullable(trial.get(label)))
              .flatMap(value -> Stream.ofNullable(value.number()))
              .mapToDouble(Double::doubleValue)
              .average();
      if (derived.isPresent()
          && !reported.isEmpty()
          && Precision.equalsWithRelativeTolerance(
              derived.getAsDouble(), reported.element(), RELATIVE_ERROR_MAX)) {
        reported.remove();
      } else if (derived.isPresent() && !mayOmit) {
        return false;
      }
    }
    return reported.isEmpty();
  }
}
