package io.rvi.bench.experiment.outage;

import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.Task;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Sweeps {@code failureDetection} over several values. A shorter detection time shortens outages,
 * but causes more pauses to be mistaken for failures.
 */
public final class DetectionExperiment extends DetectionAnalysis implements Experiment {

  static final Setting<List<Duration>> TIMES =
      new Setting<>(
          "detectionTimes",
          KeyChecks.listOf(SettingType.DURATION),
          "200ms, 300ms, 400ms, 600ms, 1200ms",
          "The values of failureDetection that the detection experiment compares, at the replica"
              + " counts in outageReplicas.",
          DetectionExperiment::validateTimes);

  static final Setting<Duration> PAUSE =
      new Setting<>(
          DetectionAnalysis.PAUSE_KEY,
          SettingType.DURATION,
          "300ms",
          "How long the detection experiment pauses a healthy node.",
          value -> value.toMillis() < 1 || value.toMillis() > 60_000 ? "must be 1ms to 60s" : "");

  static final Setting<Integer> PAUSES =
      KeyChecks.range(
          DetectionAnalysis.PAUSES_KEY,
          15,
          1,
          1_000,
          "How often the detection experiment pauses each cluster's leader. It pauses a follower"
              + " equally often.");

  static final Setting<Integer> KILLS =
      KeyChecks.range(
          "detectionKills",
          3,
          1,
          100,
          "How often the detection experiment kills each cluster's leader. It kills a follower"
              + " equally often.");

  /**
   * The fraction by which the actual detection time may differ from the requested one, because a
   * backend may round its timeouts.
   */
  private static final double ROUNDING = 0.05;

  /** The estimated time to poll and to catch up around one pause. */
  private static final double PAUSE_S = 0.2;

  private static String validateTimes(List<Duration> times) {
    return times.stream()
            .allMatch(
                time ->
                    time.toMillis() >= 100
                        && time.toMillis() <= 60_000
                        && time.equals(Duration.ofMillis(time.toMillis())))
        ? KeyChecks.validateList(times)
        : "must be whole milliseconds from 100ms to 60s";
  }

  @Override
  public String summary() {
    return "false failovers by detection time";
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(TIMES, PAUSE, PAUSES, KILLS);
  }

  @Override
  public int coordinators() {
    return OutageCluster.COORDINATORS;
  }

  @Override
  public Map<String, String> replacedKeys() {
    return Map.of(
        "replicas",
        OutageExperiment.REPLICAS.key(),
        "ratePerSecond",
        CellKeys.OUTAGE_RATE.key(),
        "duration",
        PAUSES.key(),
        "failureDetection",
        TIMES.key());
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    if (config.topology() == Topology.EMBEDDED) {
      throw config.refusal(PAUSE, "only a process can be paused; use topology=processes");
    }
    List<Integer> counts = config.value(OutageExperiment.REPLICAS);
    if (counts.contains(1)) {
      throw config.refusal(
          OutageExperiment.REPLICAS, "must be 2 or more for experiment " + DetectionAnalysis.NAME);
    }
    SweepRun.Spec spec =
        new SweepRun.Spec(
            config.value(PAUSE),
            config.value(PAUSES),
            config.value(KILLS),
            config.value(CellKeys.OUTAGE_RATE),
            config.value(RunKeys.WARMUP),
            config.value(RunKeys.RESUME_MAX));
    for (int fork = 0; fork < config.repetitions(); fork++) {
      for (Cell cell : draft.cells(counts, config.grid().mainFlush())) {
        List<Cell> levels =
            config.value(TIMES).stream().map(time -> level(draft, cell, time, spec)).toList();
        String size = levels.size() + " detection times";
        double seconds = levels.stream().mapToDouble(level -> seconds(level, spec)).sum();
        draft.trial(
            cell, fork, extra -> new Task(size, seconds, trial -> run(trial, extra, levels, spec)));
      }
    }
  }

  /**
   * Returns a copy of the cell with the given detection time. Rejects a time that would not take
   * effect.
   */
  private static Cell level(PlanDraft draft, Cell base, Duration time, SweepRun.Spec spec) {
    RunConfig config = draft.config();
    String text = time.toMillis() + "ms";
    String where = text + " on " + base.backend();
    Cell cell =
        PlanDraft.withRecordBytes(
            draft.cell(
                new Grid.Point(base.backend(), base.replicas(), base.flush()),
                Map.of(CommonSettings.FAILURE_DETECTION.key(), text)),
            base.recordBytes());
    Timers timers;
    try {
      timers = Timers.of(cell);
    } catch (SettingException e) {
      throw config.refusal(TIMES, where + ": " + e.key() + ": " + e.complaint());
    }
    Double meanMs = timers.leader().meanMs();
    if (meanMs == null || Math.abs(meanMs / time.toMillis() - 1) > ROUNDING) {
      throw config.refusal(
          TIMES, where + " has no effect; unset that backend's session or election timeouts");
    }
    if (cell.declaration().zooKeeper()
        && timers.cycle().toMillis() < CellCluster.spec(cell).services().tickMs()) {
      throw config.refusal(
          TIMES,
          where + " needs a session shorter than zookeeper.tick; raise it or lower the tick");
    }
    double seconds = seconds(cell, spec);
    // Allow only half of the load's time limit, because the estimate assumes an idle machine.
    if (2 * seconds > OutageCluster.LOAD_MAX.toSeconds()) {
      throw config.refusal(
          PAUSES,
          where
              + " would keep one cluster busy for "
              + Math.round(seconds / 60)
              + " minutes; use fewer pauses or kills and more repetitions");
    }
    return cell;
  }

  private static double seconds(Cell cell, SweepRun.Spec spec) {
    Timers timers = Timers.of(cell);
    double waits = Estimates.seconds(timers.quiet()) + Estimates.seconds(timers.cycle()) / 2;
    double pause = waits + Estimates.seconds(spec.pause()) + PAUSE_S;
    double kill = waits + 1.5 * Estimates.seconds(timers.cycle()) + 1 + Estimates.restart(cell);
    return Estimates.start(cell, 3)
        + Estimates.seconds(spec.warmUp())
        + 2 * (spec.pauses() * pause + spec.kills() * kill)
        + Estimates.READ_BACK_S;
  }

  private static String run(
      TrialContext trial, Plan.Extra extra, List<Cell> cells, SweepRun.Spec spec)
      throws InterruptedException {
    // Use a seeded random order, so that drift in the machine's speed does not look like a trend.
    Random random = new Random(trial.seed());
    List<Cell> order = new ArrayList<>(cells);
    Collections.shuffle(order, random);
    List<SweepFinding.Level> levels = new ArrayList<>();
    for (Cell cell : order) {
      levels.add(new SweepRun(cell, spec, random.nextLong()).run(trial, extra));
    }
    long pauseMs = spec.pause().toMillis();
    trial.store(
        extra, new SweepFinding(extra.cell().name(), extra.fork(), trial.seed(), pauseMs, levels));
    return levels.stream()
        .map(DetectionExperiment::progress)
        .collect(Collectors.joining(", ", "false alarms: ", ""));
  }

  private static String progress(SweepFinding.Level level) {
    return level.pauses().stream().filter(SweepFinding.Pause::isFalseAlarm).count()
        + " of "
        + level.pauses().size()
        + " at "
        + level.detectionMs()
        + " ms"
        + (level.failure() == null ? "" : " (FAILED: " + level.failure() + ")");
  }
}
