package io.rvi.bench.experiment.faults;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.fault.FaultSchedule;
import java.util.List;

/**
 * The paths and formats of the files that describe a run's fault trials. Each trial's record and
 * history are raw data. The verdicts, the table and the CSV file are derived from them.
 */
public final class FaultFiles {
  /** The path of the file that lists the planned trials. It is written before the run starts. */
  public static final String PLAN_PATH = "config/faults.json";

  /** The path of the JSON file that lists every trial with its verdict. */
  public static final String JSON_PATH = RunFiles.FAULT_TRIALS;

  /** The path of the CSV file that has one row per injected fault. */
  public static final String CSV_PATH = "derived/faults.csv";

  private FaultFiles() {}

  /** The planned trials as JSON, to be written before the first one starts. */
  public static String plan(List<FaultStep> steps) {
    return RunFiles.write(new Planned(steps.stream().map(PlannedTrial::of).toList()));
  }

  /** The planned trials of a run. */
  record Planned(List<PlannedTrial> trials) {}

  /**
   * One planned trial.
   *
   * @param cell the name of its cell
   * @param fork the repetition, from 0
   * @param seed the seed that picks a fault's target when several nodes qualify
   * @param faults one line per fault, with its start, duration and kind
   * @param lengthMs the duration of the load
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
