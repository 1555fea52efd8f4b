package io.rvi.bench.experiment.distance;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.Experiments;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.Task;
import io.rvi.bench.run.Trial;
import io.rvi.bench.trial.Estimates;
import io.rvi.bench.trial.MatchedWindows;
import io.rvi.bench.trial.MemoryBudget;
import io.rvi.bench.trial.Slicing;
import io.rvi.bench.trial.TrialContext;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Measures how append latency changes as the round-trip time between nodes grows. It covers the
 * backends, and the baseline under both acknowledgement rules (all followers and a majority).
 */
public final class DistanceExperiment extends DistanceAnalysis implements Experiment {
  /** The setting that lists the round-trip times to add between all nodes. */
  public static final Setting<List<Duration>> ROUND_TRIPS =
      new Setting<>(
          Distance.KEY,
          KeyChecks.listOf(SettingType.DURATION),
          "0.5ms, 2ms, 20ms",
          "The median round-trip times that the distance experiment adds between nodes, with"
              + " jitter.",
          DistanceExperiment::validateRoundTrips);

  private static final Setting<Duration> FOLLOWER =
      new Setting<>(
          Distance.FOLLOWER_KEY,
          SettingType.DURATION,
          "0ms",
          "A round-trip time that the distance experiment adds to only one follower's links, as a"
              + " further case. 0ms skips that case.",
          trip -> trip.isZero() ? "" : validateRoundTrips(List.of(trip)));

  private static final Setting<Boolean> MATCHED =
      Setting.of(
          "distanceMatchedWindows",
          SettingType.BOOLEAN,
          "false",
          "Whether the distance experiment also measures a backend with matched windows, if its"
              + " own windows are narrower.");

  private static final long ROUND_TRIP_MIN_NS = 100_000;

  /**
   * The failure detection time must be at least this many round trips, or slow links would look
   * like failures.
   */
  private static final int TRIPS_A_DETECTION = 5;

  private static final int ROUNDS_MAX = 20;

  /**
   * The number of round trips until the client's in-flight window is full. Latency is steady only
   * after that. Kafka's client has up to five requests in flight. The broker serves them one at a
   * time, and each takes up to two round trips.
   */
  private static final int TRIPS_TO_FILL_WINDOW = 10;

  @Override
  public boolean hasOwnLoads() {
    return true;
  }

  @Override
  public String summary() {
    return "latency by round trip";
  }

  @Override
  public boolean addsDistance(RunConfig config) {
    return true;
  }

  /** Returns false, because this experiment simulates a network and real hosts already have one. */
  @Override
  public boolean runsOnHosts() {
    return false;
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(ROUND_TRIPS, FOLLOWER, MATCHED);
  }

  @Override
  public Set<String> borrowedKeys() {
    return Set.of(FlushChoices.KEY.key());
  }

  private static String validateRoundTrips(List<Duration> trips) {
    return Collections.max(trips).toMinutes() > 0
            || Collections.min(trips).toNanos() < ROUND_TRIP_MIN_NS
        ? "must be from 0.1ms and below 1min"
        : KeyChecks.validateList(trips.stream().map(trip -> Distance.of(trip).label()).toList());
  }

  @Override
  public boolean recordsEveryAppend() {
    return true;
  }

  @Override
  public void check(RunConfig config) {
    if (!config.value(Experiments.KEY).contains(name())) {
      return;
    }
    checkDetection(config, ROUND_TRIPS, Collections.max(config.value(ROUND_TRIPS)));
    checkDetection(config, FOLLOWER, config.value(FOLLOWER));
  }

  private static void checkDetection(RunConfig config, Setting<?> key, Duration longest) {
    for (String backend : config.grid().backends()) {
      Duration detection = config.settingsOf(backend).get(CommonSettings.FAILURE_DETECTION);
      if (longest.multipliedBy(TRIPS_A_DETECTION).compareTo(detection) > 0) {
        throw config.refusal(
            key,
            Distance.of(longest).label()
                + " exceeds a fifth of failureDetection of "
                + backend
                + "; lower this or raise that");
      }
    }
  }

  @Override
  public void plan(PlanDraft draft) {
    RunConfig config = draft.config();
    List<Cell> cells = new ArrayList<>();
    for (Grid.Point point : draft.points()) {
      if (point.replicas() == 1) {
        draft.note("distance skips one replica: it has no links");
      } else if (!draft.skips(point.backend(), name(), Feature.LINK_FAULTS)) {
        cells.add(draft.cell(point, Map.of()));
      }
    }
    List<Distance> distances = Distance.selected(config.value(ROUND_TRIPS), config.value(FOLLOWER));
    Map<Distance, LoadSpec> loadSpecs =
        loadSpecs(distances, cells, draft.loadSpec(config.value(RunKeys.DURATION)));
    Random order = new Random(config.seed());
    for (int fork = 0; fork < config.repetitions(); fork++) {
      for (List<Cell> group :
          Groups.by(draft.atEverySize(cells), one -> List.of(one.replicas(), one.recordBytes()))) {
        Collections.shuffle(group, order);
        draft.trial(
            group,
            fork,
            places -> task(new DistanceRun(contenders(draft, places, distances), loadSpecs)));
      }
    }
  }

  private static List<Contender> contenders(
      PlanDraft draft, List<Plan.Extra> places, List<Distance> distances) {
    List<Contender> all = new ArrayList<>();
    for (Plan.Extra place : places) {
      all.add(new Contender(place, place.cell(), Windows.CONFIGURED));
      if (draft.config().value(MATCHED)) {
        matched(draft, place.cell(), distances)
            .ifPresent(cell -> all.add(new Contender(place, cell, Windows.MATCHED)));
      }
    }
    return all;
  }

  /**
   * Returns the cell with matched windows, that is, with wide limits on the requests in flight that
   * are chosen in the same way for every backend. Returns empty and adds a note to the plan if the
   * windows cannot be set or are already that wide.
   */
  private static Optional<Cell> matched(PlanDraft draft, Cell cell, List<Distance> distances) {
    if (!MatchedWindows.statesWindow(cell)) {
      draft.note(MatchedWindows.skipped(cell));
      return Optional.empty();
    }
    boolean hidesOneFollower =
        cell.declaration().protocol() == ReplicationProtocol.MAJORITY && cell.replicas() > 2;
    double awaitedMs =
        longestMs(distances.stream().filter(one -> one.delaysAll() || !hidesOneFollower).toList());
    double rate = draft.config().value(RunKeys.RATE_PER_SECOND);
    Cell matched = MatchedWindows.of(cell, MatchedWindows.inFlight(List.of(cell), rate, awaitedMs));
    if (MatchedWindows.haveSameWindows(cell, matched)) {
      draft.note(cell.backend() + " skips matched windows: its own are already as wide");
      return Optional.empty();
    }
    return Optional.of(matched);
  }

  private static double longestMs(List<Distance> distances) {
    return distances.stream().mapToDouble(Distance::millis).max().orElse(0);
  }

  private static Task task(DistanceRun run) {
    String matched =
        run.contenders().stream()
            .filter(one -> one.windows() == Windows.MATCHED)
            .map(one -> ", " + one.cell().name() + " also with matched windows")
            .collect(Collectors.joining());
    return new Task(
        run.loadSpecs().size() + " round trips" + matched,
        run.seconds(),
        run.warmUpSeconds(),
        new Measurement(run));
  }

  /**
   * The work of a task. It exposes its run because {@link #pairedSets} needs the distances, which
   * the plan does not store.
   */
  private record Measurement(DistanceRun run) implements Task.Work {
    @Override
    public String run(TrialContext trial) throws InterruptedException {
      return run.run(trial, trial.memory());
    }
  }

  /**
   * Returns the single-producer load for each distance. All loads are divided into the same number
   * of rounds. The longest distance limits that number, because a load starts each round with an
   * unmeasured part that must last several round trips.
   */
  private static Map<Distance, LoadSpec> loadSpecs(
      List<Distance> distances, List<Cell> cells, LoadSpec run) {
    Distance longest = Collections.max(distances, Comparator.comparingDouble(Distance::millis));
    boolean fillsWindow =
        !distances.stream().allMatch(Distance::delaysAll)
            || cells.stream().anyMatch(cell -> cell.has(Cell.Trait.EXTERNAL));
    double withFullWindow = run.warmUp().toMillis() / (TRIPS_TO_FILL_WINDOW * longest.millis());
    int rounds =
        Slicing.rounds(
            fillsWindow ? (int) Math.min(ROUNDS_MAX, withFullWindow) : ROUNDS_MAX,
            run.ratePerSecond() * Estimates.seconds(run.measured()),
            run.warmUp(),
            Optional.of(longest.delay()));
    Map<Distance, LoadSpec> loadSpecs = new LinkedHashMap<>();
    for (Distance one : distances) {
      loadSpecs.put(
          one,
          LoadSpec.builder(run.ratePerSecond())
              .warmUp(run.warmUp())
              .measured(run.measured())
              .resumeMax(run.resumeMax())
              .lossRecords(0)
              .linkDelay(one.linkDelay())
              .warmUpMax(run.warmUpMax())
              .rounds(rounds)
              .build());
    }
    return loadSpecs;
  }

  @Override
  public List<List<MemoryBudget.Need>> pairedSets(
      Plan plan, Trial trial, Function<Cell, ClusterSpec> specs) {
    DistanceRun run = ((Measurement) trial.task().work()).run();
    List<MemoryBudget.Need> needs = new ArrayList<>();
    run.contenders()
        .forEach(one -> needs.add(MemoryBudget.Need.of(specs.apply(one.cell()), one.cell())));
    run.baselines(0)
        .forEach(one -> needs.add(MemoryBudget.Need.ofBaseline(one.widest().replicas())));
    return List.of(needs);
  }
}
