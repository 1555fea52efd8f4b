package io.rvi.bench.finding;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Trial;
import io.rvi.bench.run.TrialRunner;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Runs the trials of a plan without a bundle. */
public final class Runs {
  private Runs() {}

  /** Runs every trial in a lab under {@code directory}, and passes each summary to {@code said}. */
  public static Findings of(Plan plan, Path directory, RawFiles raw, Consumer<String> said)
      throws Exception {
    try (Lab lab = Lab.open(directory.resolve("lab"))) {
      TrialRunner runner = new TrialRunner(lab, directory, UnaryOperator.identity(), raw);
      for (Trial trial : Trial.of(plan)) {
        said.accept(runner.run(plan.seed(), trial));
      }
      runner.finish();
      return runner.findings();
    }
  }
}
