package io.rvi.bench.internal.experiments.distance;

import io.rvi.bench.analysis.internal.Groups;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.internal.KeyChecks;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.internal.engine.Experiment;
import io.rvi.bench.internal.engine.Experiments;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.bench.internal.engine.Task;
import io.rvi.bench.internal.engine.Trial;
import io.rvi.bench.internal.experiments.distance.analysis.Distance;
import io.rvi.bench.internal.trial.Estimates;
import io.rvi.bench.internal.trial.MemoryBudget;
import io.rvi.bench.internal.trial.Slicing;
import io.rvi.bench.internal.trial.TrialContext;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;

/** Append latency of the backends and both baseline rules as the round trip between nodes grows. */
public final class DistanceExperiment implements Experiment {
  /** The key of the distances. */
  public static final Setting<List<Duration>> ROUND_TRIPS =
      new Setting<>(
          Distance.KEY,
          KeyChecks.listOf(SettingType.DURATION),
          "0.5ms, 2ms, 20ms",
          "Median round trips, with jitter, that the distance experiment adds between nodes.",
          DistanceExperiment::validateRoundTrips);

  private static final long ROUND_TRIP_MIN_NS = 100_000;

  /** With fewer round trips to a failure detection, slow links look like failures. */
  private static final int TRIPS_A_DETECTION = 5;

  private static final int ROUNDS_MAX = 20;

  @Override
  public String name() {
    return Distance.NAME;
  }

  @Override
  public String summary() {
    return "latency by round trip";
  }

  /** It models a network, which real hosts already have. */
  @Override
  public boolean runsOnHosts() {
    return false;
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of(ROUND_TRIPS);
  }

  private static String validateRoundTrips(List<Duration> trips) {
    return Collections.max(trips).toMinutes() > 0
            || Collections.min(trips).toNanos() < ROUND_TRIP_MIN_NS
        ? "must be from 0.1ms and below 1min"
        : KeyChecks.validateList(trips.stream().map(trip -> Distance.of(trip).label()).toList());
  }

  @Override
  public void check(RunConfig config) {
    if (!config.value(Experiments.KEY).contains(name())) {
      return;
    }
    Duration longest = Collections.max(config.value(ROUND_TRIPS));
    for (String backend : config.grid().backends()) {
      Duration detection = config.settingsOf(backend).get(CommonSettings.FAILURE_DETECTION);
      if (longest.multipliedBy(TRIPS_A_DETECTION).compareTo(detection) > 0) {
        throw config.refusal(
            ROUND_TRIPS,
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
    Map<Distance, Shape> shapes =
        shapes(config.value(ROUND_TRIPS), draft.shape(config.load().duration()));
    Random order = new Random(config.seed());
    for (int fork = 0; fork < config.repetitions(); fork++) {
      for (List<Cell> group : Groups.by(cells, cell -> List.of(cell.replicas(), cell.flush()))) {
        Collections.shuffle(group, order);
        draft.trial(group, fork, places -> task(new DistanceRun(places, shapes)));
      }
    }
  }

  private static Task task(DistanceRun run) {
    return new Task(
        run.shapes().size() + " round trips",
        run.seconds(),
        run.scalableSeconds(),
        new Measurement(run));
  }

  /** Keeps the run within reach of {@link #pairedSets}, because a plan holds no distances. */
  private record Measurement(DistanceRun run) implements Task.Work {
    @Override
    public String run(TrialContext trial) throws InterruptedException {
      return run.run(trial, MemoryBudget.here());
    }
  }

  /**
   * One producer's load at each distance, shortest first, in the rounds that the longest allows.
   */
  private static Map<Distance, Shape> shapes(List<Duration> roundTrips, Shape run) {
    int rounds =
        Slicing.rounds(
            ROUNDS_MAX,
            run.ratePerSecond() * Estimates.seconds(run.measured()),
            run.warmUp(),
            Optional.of(Distance.of(Collections.max(roundTrips)).delay()));
    Map<Distance, Shape> shapes = new LinkedHashMap<>();
    for (Distance one : roundTrips.stream().sorted().map(Distance::of).toList()) {
      shapes.put(
          one,
          new Shape(
              run.ratePerSecond(),
              run.warmUp(),
              run.measured(),
              Duration.ZERO,
              run.resumeMax(),
              0,
              one.linkDelay(),
              run.warmUpMax(),
              null,
              rounds));
    }
    return shapes;
  }

  @Override
  public List<List<MemoryBudget.Need>> pairedSets(
      Plan plan, Trial trial, Function<Cell, ClusterSpec> specs) {
    List<MemoryBudget.Need> needs = new ArrayList<>();
    trial.cells().forEach(cell -> needs.add(MemoryBudget.Need.of(specs.apply(cell), cell)));
    // Each distance has a baseline of its own.
    needs.addAll(
        Collections.nCopies(
            ((Measurement) trial.task().work()).run().shapes().size(),
            MemoryBudget.Need.ofBaseline(trial.cells().get(0).replicas())));
    return List.of(needs);
  }
}
