package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.experiments.faults.FaultsReporter;
import io.rvi.bench.analysis.internal.figures.RunData;
import io.rvi.bench.analysis.internal.stored.RunFiles;
import io.rvi.bench.campaign.FaultFinding;
import io.rvi.bench.campaign.FaultStep;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.lab.fault.FaultSchedule;
import io.rvi.bench.result.Json;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fault trials of a run in its bundle: what each recorded and its history are raw; verdicts,
 * table and CSV follow from these.
 */
public final class FaultFiles {
  /** The trials of a run before it is run, beside its plan. */
  public static final String PLAN_PATH = "config/faults.json";

  /** Every trial with its verdict. */
  public static final String JSON_PATH = "derived/faults.json";

  /** Every fault that was done, a row each. */
  public static final String CSV_PATH = "derived/faults.csv";

  private static final String RECORD = "faults.json";

  private FaultFiles() {}

  /** Where a file of a trial lies, below {@code raw/}. */
  public static String rawPath(FaultStep step, String name) {
    return RunData.place(step.cell(), step.fork()) + name;
  }

  /** Where the record of a trial lies, below {@code raw/}. */
  public static String recordPath(FaultStep step) {
    return rawPath(step, RECORD);
  }

  /** The trials of a run as JSON, written before the first begins. */
  public static String plan(List<FaultStep> steps) {
    return RunFiles.write(new Planned(steps.stream().map(PlannedTrial::of).toList()));
  }

  /**
   * The trials with their verdicts as JSON.
   *
   * @param findings in the order of the plan
   */
  public static String json(List<FaultFinding> findings) {
    return RunFiles.write(new FaultsReporter.Judged(findings));
  }

  /**
   * The decision table as JSON, with the trials below the name {@code faults} when there are any.
   *
   * @param findings in the order of the plan
   */
  public static String withTable(DecisionTable table, List<FaultFinding> findings) {
    if (findings.isEmpty()) {
      return RunFiles.write(table);
    }
    ObjectNode root = (ObjectNode) Json.parse(RunFiles.write(table));
    root.set("faults", Json.parse(json(findings)).path("trials"));
    return Json.text(root);
  }

  /**
   * Every fault as CSV.
   *
   * @param findings in the order of the plan
   */
  public static String csv(List<FaultFinding> findings) {
    return FaultsReporter.csv(findings);
  }

  /** The trials of a run before it is run. */
  record Planned(List<PlannedTrial> trials) {}

  /**
   * A trial before it is run.
   *
   * @param cell the name of its cell
   * @param fork repetition, from 0
   * @param seed decides whom faults aim at among equals
   * @param faults a line each: when, for how long, what
   * @param lengthMs of the load
   * @param ratePerSecond of the load
   * @param recordBytes of the load
   */
  record PlannedTrial(
      String cell,
      int fork,
      long seed,
      List<String> faults,
      long lengthMs,
      int ratePerSecond,
      int recordBytes) {
    static PlannedTrial of(FaultStep step) {
      return new PlannedTrial(
          step.cell(),
          step.fork(),
          step.plan().faults().seed(),
          step.plan().faults().entries().stream().map(FaultSchedule.Entry::toText).toList(),
          step.plan().length().toMillis(),
          step.plan().ratePerSecond(),
          step.plan().recordBytes());
    }
  }
}
