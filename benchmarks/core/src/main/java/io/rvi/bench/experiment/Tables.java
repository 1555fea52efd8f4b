package io.rvi.bench.experiment;

import io.rvi.bench.internal.figures.DecisionTables;

/** The entry point to the decision table. */
public final class Tables {
  /**
   * The number of repetitions needed to compute an interval. Judging a claim requires this many
   * repetitions in every cell. A run with fewer repetitions is a preview.
   */
  public static final int FORKS_FOR_INTERVAL = 10;

  private Tables() {}

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The recommended replacement is not part of the API.
  public static DecisionTable of(Plan plan, Findings findings) {
    return DecisionTables.of(plan, findings);
  }
}
