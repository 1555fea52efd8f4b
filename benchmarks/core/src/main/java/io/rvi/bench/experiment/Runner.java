package io.rvi.bench.experiment;

import io.rvi.bench.internal.engine.Trial;
import io.rvi.bench.internal.engine.TrialRunner;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Runs the steps of a plan.
 *
 * @deprecated use {@code rvi run}, which also runs {@link Plan#extras} and writes a bundle
 */
@Deprecated
public final class Runner {
  private final TrialRunner runner;
  private final Progress progress;

  /**
   * Creates a runner. {@code baselineDirectory} must be an existing directory on the lab's file
   * system.
   */
  public Runner(
      Lab lab,
      Path baselineDirectory,
      UnaryOperator<ClusterSpec> tuning,
      RawFiles raw,
      Progress progress) {
    this.runner = new TrialRunner(lab, baselineDirectory, tuning, raw);
    this.progress = progress;
  }

  /**
   * Runs a plan. Call this method only once. A failed step is recorded as a finding, and the other
   * steps still run.
   */
  public Findings run(Plan plan) throws InterruptedException {
    int number = 0;
    for (Step step : plan.steps()) {
      number++;
      progress.began(step, number, plan.steps().size());
      List<String> lines = new ArrayList<>();
      for (Trial trial : Trial.of(plan, step, number)) {
        lines.add(runner.run(plan.seed(), trial));
      }
      lines.removeIf(String::isEmpty);
      progress.ended(step, String.join("; ", lines));
    }
    runner.finish();
    return findings();
  }

  /** What was found so far; safe to call from any thread. */
  public Findings findings() {
    return runner.findings();
  }
}
