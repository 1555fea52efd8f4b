package io.rvi.bench.experiment.deployment;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.PooledPercentile;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.bundle.OperationLines.Line;
import io.rvi.bench.bundle.OperationTimes;
import io.rvi.bench.experiment.deployment.DeploymentFinding.CrossZoneBytes;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Disturbance;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Pauses;
import io.rvi.bench.experiment.deployment.DeploymentFinding.Victim;
import io.rvi.bench.experiment.deployment.DeploymentPlan.Event;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.stats.SampleSize;
import io.rvi.bench.verify.RawCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The figures of one deployment configuration, computed over all of its repetitions. */
final class DeploymentFigures {
  private static final double NS_PER_MS = 1e6;
  private static final double P99 = 0.99;

  private final Cell cell;
  private final DeploymentPlan plan;
  private final LoadFigures figures;
  private final Rules rules;
  private final List<Recorded> clusters = new ArrayList<>();

  /**
   * The finding of one repetition, with the appends that were sent during pauses and during
   * failures. The appends are grouped by partition.
   */
  record Recorded(DeploymentFinding found, List<List<Line>> paused, List<List<Line>> appends) {}

  private record Paused(OperationTimes times, List<Mark> marks) {}

  private record All(List<DeploymentFigures> rows) {}

  private DeploymentFigures(Cell cell, DeploymentPlan plan, Plan run) {
    this.cell = cell;
    this.plan = plan;
    this.figures = new LoadFigures(run);
    this.rules = Rules.of(run);
  }

  /**
   * Returns the figures of each configuration in a run, or an empty list if the run did not include
   * this experiment.
   */
  public static List<DeploymentFigures> of(RunData run) {
    return run.derived(All.class, (plan, findings) -> new All(read(run))).rows();
  }

  private static List<DeploymentFigures> read(RunData run) {
    Map<String, DeploymentFigures> rows = new LinkedHashMap<>();
    run.read("config/" + DeploymentPlan.NAME + ".json", DeploymentPlan.class)
        .ifPresent(
            plan ->
                run.plan().extras().stream()
                    .filter(trial -> trial.experiment().equals(DeploymentPlan.NAME))
                    .map(Plan.Extra::cell)
                    .sorted(
                        Comparator.comparing(Cell::replicas)
                            .thenComparing(Cell::backend)
                            .thenComparing(Cell::flush))
                    .forEach(
                        cell ->
                            rows.put(cell.name(), new DeploymentFigures(cell, plan, run.plan()))));
    for (DeploymentFinding found : run.stored(DeploymentPlan.NAME, DeploymentFinding.class)) {
      DeploymentFigures row = rows.get(found.cell());
      if (row == null) {
        throw new IllegalArgumentException("no deployment of " + found.cell() + " was planned");
      }
      row.clusters.add(row.recorded(run, found));
    }
    return List.copyOf(rows.values());
  }

  private Recorded recorded(RunData run, DeploymentFinding found) {
    Disturbance ofPauses = failsOwnClusters() ? Disturbance.PAUSES : Disturbance.FAILURES;
    return new Recorded(
        found,
        found.pauses() == null ? List.of() : appends(run, found, ofPauses),
        found.trials().isEmpty() ? List.of() : appends(run, found, Disturbance.FAILURES));
  }

  private List<List<Line>> appends(RunData run, DeploymentFinding found, Disturbance kind) {
    List<Line> lines = new ArrayList<>();
    String file = RawCheck.directory(found.cell(), found.fork()) + kind.load() + ".csv.gz";
    try {
      OperationLines.read(run.path(file), lines::add);
    } catch (IOException e) {
      throw new IllegalArgumentException(file + ": cannot be read: " + e.getMessage(), e);
    }
    List<List<Line>> byPartition =
        Stream.<List<Line>>generate(ArrayList::new).limit(plan.partitions()).toList();
    for (int i = 0; i < lines.size(); i++) {
      byPartition.get(plan.partition(i)).add(lines.get(i));
    }
    return byPartition;
  }

  /** Returns the cell that these figures describe. */
  public Cell cell() {
    return cell;
  }

  DeploymentPlan plan() {
    return plan;
  }

  /**
   * Whether failures were injected into separate clusters, and not into those whose latency was
   * measured.
   */
  boolean failsOwnClusters() {
    return rules.separatesDeploymentFailures();
  }

  /**
   * Whether failures were injected into separate clusters whose nodes ran without the optimizing
   * JIT compiler (C2). Returns false if the nodes are embedded.
   */
  boolean failsWithoutC2() {
    return failsOwnClusters() && cell.topology() != Topology.EMBEDDED;
  }

  List<DeploymentFinding> found() {
    return clusters.stream().map(Recorded::found).toList();
  }

  List<LoadFinding> loads() {
    return found().stream().map(DeploymentFinding::load).filter(Objects::nonNull).toList();
  }

  /** Describes where an acknowledged record is stored in the worst case. */
  String durability() {
    String state = cell.flush() == Flush.NONE ? "in memory" : "fsynced";
    return switch (cell.declaration().protocol()) {
      case IN_SYNC_SET -> state + " on min ISR " + cell.minInSync();
      case MAJORITY -> state + " on a majority of " + (cell.replicas() / 2 + 1);
      case UNDECLARED -> state + ", protocol undeclared";
    };
  }

  /** Returns a latency percentile of the steady load, which has no fault. */
  public Figure latency(Function<LoadFinding, Percentile> which) {
    return figures.percentile(loads(), which);
  }

  /** Returns the p99 latency of the steady load, which has no fault. */
  Figure p99() {
    return figures.p99(loads());
  }

  /** Cross-zone bytes per payload byte. */
  Figure traffic(ToLongFunction<CrossZoneBytes> part) {
    List<CrossZoneBytes> counts =
        found().stream()
            .map(DeploymentFinding::bytes)
            .filter(bytes -> bytes != null && bytes.payload() > 0)
            .toList();
    if (counts.isEmpty() && cell().topology().isRemote()) {
      return Figure.missing("x", "not counted over real links");
    }
    return figures.median(counts, bytes -> (double) part.applyAsLong(bytes) / bytes.payload(), "x");
  }

  /**
   * Returns the p99 latency during the pauses, for the selected partitions of the paused node. A
   * failed append counts as infinitely slow.
   */
  Figure pausedP99(Function<Victim, List<Integer>> partitions) {
    List<Paused> all = paused(partitions);
    if (all.isEmpty()) {
      return Figure.missing("ms", "not measured");
    }
    List<List<Mark>> marks = all.stream().map(Paused::marks).toList();
    Duration deadline = CellSettings.deadline(cell);
    List<OperationTimes> times = all.stream().map(Paused::times).toList();
    if (pooledPauses(partitions) > 0) {
      return PooledPercentile.ofTimes(
              P99, times.stream().map(OperationTimes::slowest).toList(), deadline, figures)
          .withMarks(Mark.ofPooled(marks));
    }
    for (OperationTimes one : times) {
      if (!SampleSize.carries(P99, one.intended())) {
        return Figure.missing("ms", one.intended() + " appends are too few for a p99");
      }
    }
    Figure median =
        figures.median(
            times,
            one -> (one.isAmongFailed(P99) ? deadline.toNanos() : one.valueNs(P99)) / NS_PER_MS,
            "ms");
    return (times.stream().anyMatch(one -> one.isAmongFailed(P99))
            ? Figure.atLeast(Objects.requireNonNull(median.value()), "ms", times.size())
            : median)
        .withMarks(Mark.ofMedian(marks));
  }

  /** Returns the marks of {@link #pausedP99} that a bundle of earlier rules does not store. */
  List<Mark> unstoredMarks(Function<Victim, List<Integer>> partitions) {
    if (!rules.understatesPooledMarks() || pooledPauses(partitions) == 0) {
      return List.of();
    }
    List<List<Mark>> each = paused(partitions).stream().map(Paused::marks).toList();
    List<Mark> stored = Mark.ofMedian(each);
    return Mark.ofPooled(each).stream().filter(mark -> !stored.contains(mark)).toList();
  }

  /**
   * Returns the number of appends that {@link #pausedP99} is pooled over, or 0 if it is not pooled.
   */
  long pooledPauses(Function<Victim, List<Integer>> partitions) {
    LongSummaryStatistics appends =
        paused(partitions).stream().mapToLong(one -> one.times().intended()).summaryStatistics();
    return rules.poolsPauses()
            && !SampleSize.carries(P99, appends.getMin())
            && SampleSize.carries(P99, appends.getSum())
        ? appends.getSum()
        : 0;
  }

  private List<Paused> paused(Function<Victim, List<Integer>> partitions) {
    List<Paused> all = new ArrayList<>();
    for (Recorded cluster : clusters) {
      Pauses pauses = cluster.found().pauses();
      LoadFinding load = cluster.found().load();
      if (pauses != null && load != null) {
        // The steady load ran just before the pauses, so its warnings apply to them too.
        all.add(
            new Paused(
                times(cluster, pauses, partitions.apply(pauses.victim())),
                Mark.union(
                    load.marks(load.p50()),
                    pauses.leaderMoved() ? List.of(Mark.LEADER_MOVED) : List.of())));
      }
    }
    return all;
  }

  private static OperationTimes times(Recorded cluster, Pauses pauses, List<Integer> partitions) {
    try {
      return new OperationTimes(
          each -> partitions.forEach(one -> cluster.paused().get(one).forEach(each)),
          pauses.fromNs(),
          pauses.untilNs());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the stalls for each kind of failure that has at least one trial. */
  List<FailureStalls> failures() {
    long thresholdNs = DeploymentPlan.stallThreshold(CellSettings.failureDetection(cell)).toNanos();
    return Stream.of(Event.values())
        .map(event -> FailureStalls.of(this, event, clusters, thresholdNs, figures.seed()))
        .filter(one -> one.trials() > 0)
        .toList();
  }

  /**
   * Returns the median latency of each slice (short measurement period) of the steady load, grouped
   * by repetition.
   */
  List<PairedRatio.Series> medians() {
    return found().stream()
        .flatMap(
            one ->
                Stream.ofNullable(one.load())
                    .flatMap(load -> PairedRatio.Series.of(one.fork(), load.slices())))
        .toList();
  }

  /**
   * Whether the other deployment is comparable but, in some repetition, did not run at the same
   * time as this one.
   */
  public boolean wasApartFrom(DeploymentFigures other) {
    return isComparableTo(other) && PairedRatio.wereApart(medians(), other.medians());
  }

  /** Whether another deployment has the same replica count and record size. */
  boolean isComparableTo(DeploymentFigures other) {
    return cell.replicas() == other.cell.replicas()
        && cell.recordBytes() == other.cell.recordBytes();
  }
}
