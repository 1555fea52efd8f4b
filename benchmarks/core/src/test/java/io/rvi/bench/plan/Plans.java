package io.rvi.bench.plan;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.StepOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds plans for tests. */
public final class Plans {
  private Plans() {}

  /** Plans the cells and, unless {@code outages} is null, outage trials. */
  public static Plan of(
      String name,
      long seed,
      int repetitions,
      LoadSpec loadSpec,
      List<Cell> cells,
      @Nullable OutagePlan outages) {
    return Planner.plan(
        Plan.builder(name)
            .seed(seed)
            .repetitions(repetitions)
            .loadSpec(loadSpec)
            .cells(cells)
            .outages(outages));
  }

  /** Reads a stored plan, and computes its steps again from its seed. */
  public static Plan withSteps(String text) {
    Plan stored = RunFiles.plan(text);
    return withRules(stored, stored.rules());
  }

  /** Returns the plan under another rules version, with its steps in that version's order. */
  public static Plan withRules(Plan plan, int rules) {
    Plan.Builder older = plan.toBuilder().rules(rules);
    return older.steps(StepOrder.of(older.build())).build();
  }

  /** Adds the expected times of a run's parts to that of its rehearsal. */
  public static Duration time(Map<String, Duration> parts) {
    long millis = parts.values().stream().mapToLong(Duration::toMillis).sum();
    return Duration.ofSeconds(Math.round(millis / 1e3 + Agenda.REHEARSAL_S));
  }
}
