package io.rvi.bench.experiment.deployment;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.experiment.deployment.DeploymentPlan.Event;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.Task;
import io.rvi.bench.run.Trial;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/**
 * Measures latency, traffic, pauses and failures for a topic whose leaders are spread over three
 * zones.
 */
public final class DeploymentExperiment extends DeploymentAnalysis implements Experiment {
  private static final Setting<Duration> PAUSE =
      new Setting<>(
          "deploymentPause",
          SettingType.DURATION,
          "100ms",
          "How long the deployment experiment pauses a node in every second. 0ms skips the"
              + " pauses.",
          value ->
              value.toMillis() > 400 || (value.toMillis() == 0 && !value.isZero())
                  ? "must be 0ms, or 1ms to 400ms"
                  : "");

  private static final Setting<Integer> TRIALS =
      KeyChecks.range(
          "deploymentTrials",
          3,
          0,
          30,
          "The number of zone losses in each repetition of the deployment experiment. There are"
              + " equally many node kills.");

  /**
   * The target number of appends per slice (one of the short periods in which a load is measured).
   * In a typical deployment, each partition then gets several appends per slice.
   */
  private static final int SLICE_APPENDS = 60;

  private static final int SLICES_MAX = 30;

  /**
   * How much longer the warm-up takes with several partitions than with a single leader, as a
   * fraction.
   */
  private static final double SPREAD_WARM_UP = 0.5;

  /**
   * The estimated time in seconds to create a partition, place its leader and read the partition
   * back.
   */
  private static final double PARTITION_S = 0.75;

  @Override
  public boolean hasOwnLoads() {
    return true;
  }

  @Override
  public String summary() {
    return "three zones, spread leaders";
  }

  @Override
  public boolean spansZones() {
    return true;
  }

  @Override
  public int coordinators(Trial trial) {
    return Layouts.zooKeeperServers(trial.cells().get(0).replicas());
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(FlushChoices.KEY, PAUSE, TRIALS);
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of(CellKeys.ROUND_TRIP.key());
  }

  @Override
  public boolean delaysLinks() {
    return true;
  }

  @Override
  public boolean recordsEveryAppend() {
    return true;
  }

  @Override
  public void check(RunConfig config) {
    FlushChoices.check(config);
    if (config.value(Experiments.KEY).contains(name()) && config.value(TRIALS) > 0) {
      config.grid().backends().forEach(backend -> checkResolution(config, backend));
    }
  }

  /**
   * Rejects a rate that is too low to detect stalls. A stall is observed only if an append is due
   * soon after it begins.
   */
  private static void checkResolution(RunConfig config, String backend) {
    Duration detection = config.settingsOf(backend).get(CommonSettings.FAILURE_DETECTION);
    double least = 2 * config.value(WorkloadKeys.PARTITIONS) / Estimates.seconds(detection);
    if (config.value(RunKeys.RATE_PER_SECOND) < least) {
      throw config.refusal(
          WorkloadKeys.PARTITIONS,
          "to see a stall, each partition needs two appends per failureDetection; raise ratePerSecond to "
              + (long) Math.ceil(least)
              + ", raise failureDetection, or use fewer partitions");
    }
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    DeploymentPlan plan = parameters(draft);
    LoadSpec loadSpec = sliced(draft.loadSpec(config.value(RunKeys.DURATION)));
    draft.parameters(RunFiles.write(plan));
    for (List<Cell> cells : Groups.by(draft.atEverySize(cells(draft)), Cell::recordBytes)) {
      plan(draft, new ArrayList<>(cells), loadSpec, plan);
    }
  }

  /** Plans the repetitions of cells that are measured together. */
  private static void plan(
      PlanDraft draft, List<Cell> cells, LoadSpec loadSpec, DeploymentPlan plan) {
    RunConfig config = draft.config();
    Random order = new Random(config.seed());
    String size = plan.failures() + " failures" + (cells.size() > 1 ? " each" : "");
    double seconds = cells.stream().mapToDouble(cell -> seconds(cell, loadSpec, plan)).sum();
    double warmUp =
        cells.stream()
            .mapToDouble(
                cell ->
                    Estimates.scalableWarmUp(loadSpec, cell) + longerWarmUp(cell, loadSpec, plan))
            .sum();
    for (int fork = 0; fork < config.repetitions(); fork++) {
      Collections.shuffle(cells, order);
      draft.trial(
          cells,
          fork,
          places -> new Task(size, seconds, warmUp, trial -> run(trial, places, loadSpec, plan)));
    }
  }

  @Override
  public List<List<MemoryBudget.Need>> pairedSets(
      Plan plan, Trial trial, Function<Cell, ClusterSpec> specs) {
    return List.of(
        trial.cells().stream()
            .map(
                cell ->
                    MemoryBudget.Need.of(
                        ZonedCluster.spec(specs.apply(cell), plan.loadSpec()), cell))
            .toList());
  }

  private static LoadSpec sliced(LoadSpec loadSpec) {
    double appends = loadSpec.ratePerSecond() * Estimates.seconds(loadSpec.measured());
    return Loads.withRounds(
        loadSpec,
        (int) Math.max(Loads.rounds(loadSpec), Math.min(SLICES_MAX, appends / SLICE_APPENDS)));
  }

  private static DeploymentPlan parameters(PlanDraft draft) {
    RunConfig config = draft.config();
    boolean canPause = config.topology() != Topology.EMBEDDED;
    if (!canPause) {
      draft.note("deployment skips pauses and zone loss: they need topology processes");
    } else if (!config.ownsZooKeeper()) {
      draft.note("deployment leaves the external ZooKeeper out of its zones, delays and traffic");
    }
    if (config.topology().isRemote() && CellKeys.linkDelay(config).isEmpty()) {
      draft.note(
          "deployment does not count traffic over real links: its proxies would add latency");
    }
    return new DeploymentPlan(
        config.value(WorkloadKeys.PARTITIONS),
        config.value(WorkloadKeys.PRODUCERS),
        canPause ? config.value(PAUSE).toMillis() : 0,
        canPause ? List.of(Event.values()) : List.of(Event.NODE_KILL),
        config.value(TRIALS));
  }

  private static List<Cell> cells(PlanDraft draft) {
    List<Grid.Point> points =
        draft.points().stream()
            .filter(
                point -> !draft.skips(point.backend(), DeploymentPlan.NAME, Feature.LINK_FAULTS))
            .filter(point -> !draft.skips(point.backend(), DeploymentPlan.NAME, Feature.PLACEMENT))
            .toList();
    List<Cell> cells = new ArrayList<>();
    for (Grid.Point point : points) {
      if (point.replicas() == 1) {
        draft.note("deployment skips one replica: it has no zones to compare");
      } else {
        Cell cell = draft.cell(point, Map.of());
        cells.add(cell);
        if (cell.has(Cell.Trait.CONTROLLERS)) {
          draft.note(
              "deployment leaves the controllers of "
                  + cell.backend()
                  + " out of its zones, delays and traffic");
        }
      }
    }
    return cells;
  }

  /**
   * Estimates the duration of one repetition of a cell. A repetition uses two clusters: a warm one
   * whose latency is measured, and a fresh one into which failures are injected.
   */
  private static double seconds(Cell cell, LoadSpec loadSpec, DeploymentPlan plan) {
    double watched =
        DeploymentFaults.DETECTIONS_WATCHED
            * Estimates.seconds(CellSettings.failureDetection(cell));
    double cluster =
        Estimates.start(cell, Layouts.zooKeeperServers(cell.replicas()))
            + plan.partitions() * PARTITION_S
            + Estimates.READ_BACK_S;
    double warmUp =
        Estimates.warmUp(loadSpec, cell)
            + longerWarmUp(cell, loadSpec, plan)
            + Estimates.furtherWarmUp(loadSpec);
    double measured = Estimates.seconds(loadSpec.measured());
    double pauses = plan.pauseMs() > 0 ? 2 * watched + measured : 0;
    double failures =
        plan.failures() > 0
            ? cluster + plan.failures() * (3 * watched + Estimates.restart(cell))
            : 0;
    return cluster
        + warmUp
        + measured
        + Loads.rounds(loadSpec) * Estimates.SLICE_S
        + pauses
        + failures;
  }

  private static double longerWarmUp(Cell cell, LoadSpec loadSpec, DeploymentPlan plan) {
    double room =
        Estimates.seconds(loadSpec.warmUpLimits().max()) - Estimates.warmUp(loadSpec, cell);
    return plan.partitions() > 1
        ? Math.min(room, SPREAD_WARM_UP * Estimates.scalableWarmUp(loadSpec, cell))
        : 0;
  }

  /**
   * Runs one repetition. The warm clusters are closed before the first failure, so that only one
   * cluster runs during the failure trials.
   */
  private static String run(
      TrialContext trial, List<Plan.Extra> places, LoadSpec loadSpec, DeploymentPlan plan)
      throws InterruptedException {
    List<DeploymentFinding> warm =
        DeploymentRun.run(
            places.stream().map(place -> new DeploymentRun(trial, place, loadSpec, plan)).toList(),
            trial.memory(),
            new Random(trial.seed()));
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < places.size(); i++) {
      DeploymentFinding found =
          plan.failures() > 0
              ? new FailureRun(trial, places.get(i), loadSpec, plan).addTo(warm.get(i))
              : warm.get(i);
      trial.store(places.get(i), found);
      lines.add((places.size() > 1 ? found.cell() + " " : "") + progress(found));
    }
    return String.join("; ", lines);
  }

  private static String progress(DeploymentFinding found) {
    LoadFinding load = found.load();
    if (load == null || found.failure() != null) {
      return "FAILED: " + found.failure();
    }
    return String.format(
        Locale.ROOT,
        "p50 %s%s; %d of %d acked records lost in %d failures",
        load.p50().text(),
        Mark.suffix(load.marks(load.p50())),
        found.allAudits().mapToLong(AckAudit::lost).sum(),
        found.allAudits().mapToLong(AckAudit::atRisk).sum(),
        found.trials().size());
  }
}
