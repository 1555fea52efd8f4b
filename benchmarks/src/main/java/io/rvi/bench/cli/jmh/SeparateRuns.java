package io.rvi.bench.cli.jmh;

import io.rvi.bench.experiment.jmh.Combination;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Measures only some combinations of a command's parameters. JMH always crosses all values, so each
 * combination gets a run of its own.
 */
final class SeparateRuns {
  private SeparateRuns() {}

  static Collection<RunResult> run(
      PlannedCommand planned, FinishedForks forks, JmhProgress progress)
      throws RunnerException, InterruptedException {
    JmhOptions options = planned.options();
    List<Combination> alone = new ArrayList<>(planned.combinations());
    alone.removeAll(planned.overlapping());
    List<RunResult> results = new ArrayList<>();
    forks.joinRuns(true);
    try {
      results.addAll(inTurn(options, alone, forks));
      if (!planned.overlapping().isEmpty()) {
        OverlappingCounts.Outcome counts =
            new OverlappingCounts(options, forks, progress).run(planned.overlapping());
        results.addAll(counts.results());
        results.addAll(inTurn(options, counts.doubtful(), forks));
      }
    } finally {
      forks.joinRuns(false);
    }
    forks.endRun(results);
    forks.close();
    return results;
  }

  private static List<RunResult> inTurn(
      JmhOptions options, List<Combination> combinations, FinishedForks forks)
      throws RunnerException {
    List<RunResult> results = new ArrayList<>();
    for (Combination one : combinations) {
      results.addAll(
          new Runner(new RunnerOptions(narrowed(options, one), SharedResults.of(options)), forks)
              .run());
    }
    return results;
  }

  static Options narrowed(JmhOptions options, Combination one) {
    // A builder can only add to its parent's patterns, so exclude every other benchmark.
    ChainedOptionsBuilder only =
        new OptionsBuilder()
            .parent(options)
            .exclude("^(?!" + Pattern.quote(one.benchmark()) + "$)");
    one.params().forEach(only::param);
    if (options.forks()) {
      only.forks(one.forks());
    }
    return only.build();
  }
}
