package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.engine.Analyses;
import io.rvi.bench.analysis.internal.stored.RunFiles;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.result.Json;

/** Plan, findings and decision table as the JSON files of a bundle, and back. */
public final class RunJson {
  /** Where the plan lies in a bundle. */
  public static final String PLAN_PATH = RunFiles.PLAN;

  /** Where what each step showed lies in a bundle. */
  public static final String FINDINGS_PATH = RunFiles.FINDINGS;

  /** Where the decision table lies in a bundle. */
  public static final String TABLE_PATH = RunFiles.TABLE;

  private RunJson() {}

  /**
   * Plain data as JSON.
   *
   * @param data a plan, findings or a decision table
   */
  public static String write(Record data) {
    return RunFiles.write(data);
  }

  /**
   * Reads a decision table.
   *
   * @param text as {@link #write} made it
   * @throws IllegalArgumentException when it is not that
   */
  public static DecisionTable table(String text) {
    return read(text, DecisionTable.class);
  }

  /**
   * Reads findings.
   *
   * @param text as {@link #write} made it
   * @throws IllegalArgumentException when it is not that
   */
  public static Findings findings(String text) {
    return read(text, Findings.class);
  }

  /**
   * Reads a plan. Its steps are planned again, from the same seed.
   *
   * @param text as {@link #write} made it
   * @throws IllegalArgumentException when it is not that
   */
  public static Plan plan(String text) {
    Plan stored = RunFiles.plan(text);
    Plan plan = stored.withRules(stored.rules());
    return Json.parse(text).path("predictions").isArray()
        ? plan
        : plan.withPredictions(Analyses.predictions(plan));
  }

  /**
   * Reads plain data.
   *
   * @throws IllegalArgumentException when it is not that
   */
  public static <T> T read(String text, Class<T> type) {
    return RunFiles.read(text, type);
  }
}
