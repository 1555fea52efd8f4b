package io.rvi.bench.experiment;

import io.rvi.bench.internal.figures.DecisionTables;

/** The entry point to the decision table. */
public final class Tables {
  /**
   * The repetitions that an interval needs, and that claims require in every cell. A run with fewer
   * is a preview.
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
