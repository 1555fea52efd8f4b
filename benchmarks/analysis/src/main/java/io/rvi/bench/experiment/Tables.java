package io.rvi.bench.experiment;

import io.rvi.bench.analysis.internal.DecisionTables;

/** The entry point to the decision table. */
public final class Tables {
  /**
   * Fewer forks than this carry no interval, and a run of fewer repetitions is a preview: claims
   * ask for so many in every cell.
   */
  public static final int FORKS_FOR_INTERVAL = 10;

  private Tables() {}

  /**
   * The table of a run.
   *
   * @deprecated use {@code Derived.of}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester") // The target is not API.
  public static DecisionTable of(Plan plan, Findings findings) {
    return DecisionTables.of(plan, findings);
  }
}
