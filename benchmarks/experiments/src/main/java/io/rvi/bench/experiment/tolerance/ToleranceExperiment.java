package io.rvi.bench.experiment.tolerance;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Predictions;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.Task;
import io.rvi.bench.run.Trial;
import io.rvi.bench.trial.Estimates;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Counts the crashes and disk losses that each cell of the grid tolerates. */
public final class ToleranceExperiment extends ToleranceAnalysis implements Experiment {

  public static final Setting<Boolean> CRASHES =
      Setting.of(
          "crashes",
          SettingType.BOOLEAN,
          "true",
          "Whether to kill replicas to count the crashes survived.");

  private static final String NONE = "none";
  private static final String EVERY = "every";

  public static final Setting<List<String>> COLOCATED =
      new Setting<>(
          "colocatedReplicas",
          KeyChecks.listOf(SettingType.NAME),
          "3",
          "The replica counts at which crashes are also measured with ZooKeeper on the replicas'"
              + " machines. Give numbers, every or none.",
          ToleranceExperiment::validateColocated);

  private static final double PREVIEW_RATE_PER_SECOND_MAX = 50;

  /**
   * The estimated time for one kill after which writes resume, including the load before and after
   * it.
   */
  private static final double KILL_S = 1.2;

  /** The estimated time for a disk-loss trial to append, kill the replicas and read the disks. */
  private static final double LOSS_S = 2.5;

  /**
   * The estimated length of a trial, in multiples of the failure detection time: one for each of
   * two kills, and five to confirm that writes have stopped.
   */
  private static final int DETECTIONS_PER_TRIAL = 7;

  @Override
  public String summary() {
    return "crashes and disk losses";
  }

  @Override
  public Set<String> benchmarks() {
    return Set.of("FailuresTolerated");
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(CRASHES, CellKeys.MIN_IN_SYNC, CellKeys.LOSS_RECORDS, COLOCATED);
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of(OneJvm.KEY.key(), FlushChoices.KEY.key());
  }

  private static String validateColocated(List<String> values) {
    boolean areKnown =
        values.equals(List.of(NONE))
            || values.equals(List.of(EVERY))
            || values.stream().allMatch(text -> text.matches("[1-9]"));
    return areKnown
        ? KeyChecks.validateList(values)
        : "must be numbers from 1 to 9, every, or none";
  }

  @Override
  public void check(RunConfig config) {
    KeyChecks.requireAmongReplicas(config, COLOCATED, colocatedReplicas(config));
  }

  private static List<Integer> colocatedReplicas(RunConfig config) {
    List<String> values = config.value(COLOCATED);
    return values.contains(EVERY)
        ? config.grid().replicas()
        : values.stream().filter(text -> !text.equals(NONE)).map(Integer::valueOf).toList();
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    if (config.value(CRASHES) && config.value(RunKeys.RATE_PER_SECOND) > Loads.RECORDED_RATE_MAX) {
      draft.note(
          "crash trials run at ratePerSecond too, on cold JVMs, and fail if they cannot keep up;"
              + " experiment=latency leaves them out");
    }
    for (Grid.Point point : draft.points()) {
      if (config.value(CRASHES) && isLeftToTheory(draft, point)) {
        draft.grid(point, draft.variants(point));
      } else if (config.value(CRASHES)) {
        List<Cell> cells =
            draft.variants(point).stream()
                .map(cell -> Repetitions.withCrashes(cell, true))
                .toList();
        draft.grid(point, cells);
        if (!Variants.killsInTurn(cells.get(0))) {
          draft.skips(
              point.backend(), "crashes in turn above 3 replicas", Feature.FIXED_MEMBERSHIP);
        }
        if (config.value(CellKeys.LOSS_RECORDS) > 0
            && !draft.skips(point.backend(), "disk losses", BackendSupport::lacksOfflineReading)
            && !cells.get(0).declaresProtocol()) {
          draft.note(point.backend() + " skips disk losses: they need a declared protocol");
        }
        if (colocatedReplicas(config).contains(point.replicas()) && draft.hasFirstFlush(point)) {
          draft.atEverySize(cells).forEach(cell -> planColocated(draft, cell));
        }
      }
    }
  }

  /**
   * Whether the failure counts of a grid point are only predicted, not measured. A crash leaves the
   * page cache intact, so fsync does not change the counts. A quick run with {@code
   * latencyInOneJvm}, such as the default run, therefore has trials only for the first flush class
   * (fsync mode), unless the user has asked for other classes.
   */
  private static boolean isLeftToTheory(PlanDraft draft, Grid.Point point) {
    RunConfig config = draft.config();
    return !draft.hasFirstFlush(point)
        && config.value(OneJvm.KEY)
        && !config.origin(CommonSettings.FLUSH).isUsers();
  }

  /**
   * Returns the number of coordinators that a trial starts. In this experiment, a trial without a
   * plan step is always a trial with co-located ZooKeeper.
   */
  @Override
  public int coordinators(Trial trial) {
    return trial.step() == null ? Colocation.servers(trial.cells().get(0).replicas()) : 1;
  }

  private static void planColocated(PlanDraft draft, Cell cell) {
    RunConfig config = draft.config();
    if (cell.has(Cell.Trait.CONTROLLERS)) {
      draft.note(cell.backend() + " skips machine failures: rvi does not kill its controllers");
    }
    if (!cell.declaration().zooKeeper()) {
      return;
    }
    if (!config.ownsZooKeeper()) {
      draft.note(
          cell.backend() + " skips machine failures: an external ZooKeeper cannot be co-located");
      return;
    }
    LoadSpec loadSpec =
        LoadSpec.builder(crashRate(config.value(RunKeys.RATE_PER_SECOND), config.value(OneJvm.KEY)))
            .resumeMax(config.value(RunKeys.RESUME_MAX))
            .lossRecords(0)
            .build();
    int servers = Colocation.servers(cell.replicas());
    double seconds =
        Estimates.start(cell, servers)
            + 2 * Estimates.READ_BACK_S
            + crash(loadSpec, cell, Colocation.theory(cell))
            + Estimates.SERVER_S * servers;
    for (int fork = 0; fork < config.repetitions(); fork++) {
      draft.trial(
          cell,
          fork,
          extra ->
              new Task(
                      Colocation.machines(cell),
                      seconds,
                      trial -> TrialLines.of(new ColocatedTrial(trial, loadSpec, extra).run()))
                  .early());
    }
  }

  @Override
  public boolean isEarly(Plan plan, Step step) {
    // An early step runs before the measured loads. If cells do not share clusters, each cell's
    // step also runs the cell's load, so it cannot be early.
    return step instanceof Step.CellStep
        && Repetitions.of(plan).sharesClusters()
        && !Pairing.haltsNodes(plan);
  }

  @Override
  public Optional<Task> task(Plan plan, Step step) {
    if (!(step instanceof Step.CellStep planned)) {
      return Optional.empty();
    }
    Step.CellStep own = Repetitions.of(plan).step(planned);
    LoadSpec loadSpec =
        Loads.withRate(
            Repetitions.of(plan).loadSpec(planned),
            crashRate(plan.loadSpec().ratePerSecond(), Pairing.isInOneJvm(plan)));
    Cell cell = own.cell();
    if (Pairing.haltsNodes(plan)) {
      // The plan has one step per cell, but the first cell's step runs the trials of all cells.
      List<Cell> cells = CellFilter.cells(plan, step);
      return Optional.of(
              new HaltedCrashes(loadSpec, cells, own.fork(), LossSteps.of(plan, own.fork())).task())
          .filter(task -> cells.indexOf(cell) == 0);
    }
    LossSteps steps = LossSteps.of(plan, own.fork());
    StallTiming stalls = StallTiming.of(plan.loadSpec());
    return Optional.of(
        new Task(
            "",
            cell.crashes() ? seconds(loadSpec, cell, own.fork(), steps, stalls) : 0,
            trial ->
                TrialLines.of(
                    new CellTrial(trial, loadSpec, cell, own.fork(), steps).run(stalls))));
  }

  private static double seconds(
      LoadSpec loadSpec, Cell cell, int fork, LossSteps steps, StallTiming stalls) {
    return Estimates.start(cell, 1)
        + 2 * Estimates.READ_BACK_S
        + crash(loadSpec, cell, Predictions.tolerance(cell).writesResume())
        + (RestoredCrash.precedes(Variants.crash(fork, cell), cell, stalls)
            ? healthyGapAndFollowerCrash(cell)
            : 0)
        + (CellTrial.triesLosses(loadSpec, cell) ? loss(loadSpec, cell, steps) : 0);
  }

  /**
   * Estimates the seconds needed to watch the healthy cluster, watch a follower's crash for equally
   * long, and restart the follower.
   */
  private static double healthyGapAndFollowerCrash(Cell cell) {
    return 2 * Estimates.seconds(RestoredCrash.watched(cell)) + KILL_S + Estimates.restart(cell);
  }

  /**
   * Returns the append rate of crash trials. A rate that was chosen for warm nodes in one JVM is
   * capped, because it would overload cold processes or many concurrent clusters.
   */
  private static double crashRate(double ratePerSecond, boolean isForOneJvm) {
    return isForOneJvm ? Math.min(ratePerSecond, PREVIEW_RATE_PER_SECOND_MAX) : ratePerSecond;
  }

  private static double crash(LoadSpec loadSpec, Cell cell, int writesResume) {
    return KILL_S * cell.replicas()
        + stop(loadSpec, cell, writesResume)
        + DETECTIONS_PER_TRIAL * Estimates.extraDetection(cell)
        + Estimates.server(cell) * cell.replicas();
  }

  private static double stop(LoadSpec loadSpec, Cell cell, int writesResume) {
    return writesResume < cell.replicas() - 1 ? Estimates.seconds(loadSpec.resumeMax()) : 0;
  }

  private static double loss(LoadSpec loadSpec, Cell cell, LossSteps steps) {
    boolean starts = steps.revives(cell) || Variants.triesLeftBehind(steps.variant());
    // Restarted replicas wait before they serve if a replica that acknowledged the records is still
    // down.
    boolean waits =
        steps.revives(cell)
            ? Predictions.tolerance(cell).permanentLoss() > 0
            : starts && Predictions.smallestAckSet(cell) < cell.replicas();
    return LOSS_S
        + (waits ? Estimates.seconds(CellSettings.recoveryWait(cell)) : 0)
        + (starts
            ? Estimates.server(cell) * cell.replicas() + Estimates.seconds(loadSpec.resumeMax()) / 2
            : 0)
        + (steps.replacesDisks(cell) ? replacement(loadSpec, cell) : 0);
  }

  /**
   * Estimates the duration of the disk-replacement trial in seconds. A majority protocol stops
   * accepting writes in that trial, and confirming this takes a full observation window.
   */
  private static double replacement(LoadSpec loadSpec, Cell cell) {
    return Estimates.start(cell, 1)
        + Estimates.restart(cell)
        + 2 * Estimates.READ_BACK_S
        + (Replication.of(cell) == Replication.MAJORITY
            ? Estimates.seconds(loadSpec.resumeMax())
            : 0);
  }
}
