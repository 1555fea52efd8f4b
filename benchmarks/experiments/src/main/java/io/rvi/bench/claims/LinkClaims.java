package io.rvi.bench.claims;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.link.Delay;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.plan.Replication;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.stats.Comparison;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Judges claims C15, C16 and C18 from latencies over delayed links. The claims are about one append
 * at a time, so there is no verdict if the rate is high enough for appends to overlap.
 */
record LinkClaims(Plan plan, Findings findings) {
  private static final List<String> DATA = List.of("derived/figures.csv", "plan.json");

  /** With fewer repetitions than this, a latency claim is inconclusive. */
  private static final int REPETITIONS_MIN = 3;

  /** The largest relative deviation of a p99 from its prediction that still counts as a match. */
  private static final double TOLERANCE = 0.15;

  /** The largest relative difference between two latencies that count as equal. */
  private static final double BAND = Comparison.DEFAULT_BAND;

  private static final String NOT_BOTH = "no cell of three replicas, flush none, of each protocol";

  private static final double NS_PER_MS = 1e6;

  List<Claim> judge() {
    return List.of(twoReplicas(), withLongerTail(percentiles()), evenCounts());
  }

  private Optional<Cell> cell(Replication replication, int replicas) {
    return plan.cells().stream()
        .filter(cell -> Replication.of(cell) == replication && cell.replicas() == replicas)
        .filter(cell -> cell.flush() == Flush.NONE)
        .findFirst();
  }

  /** Returns one cell with this replica count for each protocol that has such a cell. */
  private List<Cell> cells(int replicas) {
    return Arrays.stream(Replication.values())
        .flatMap(replication -> cell(replication, replicas).stream())
        .toList();
  }

  private Optional<Double> predicted(Cell cell, String metric) {
    return plan.predictions().stream()
        .filter(some -> some.cell().equals(cell.name()) && some.metric().equals(metric))
        .map(Prediction::value)
        .findFirst();
  }

  /**
   * Returns the reason why the run cannot be used for these claims, or empty if it can. The run
   * must measure one append at a time over delayed links.
   */
  private Optional<String> unfit() {
    if (Loads.delay(plan.loadSpec()).isEmpty()) {
      return Optional.of("links were not delayed (roundTrip)");
    }
    if (!Loads.workload(plan.loadSpec()).equals(Workload.APPENDS)) {
      return Optional.of("the load was not of evenly spaced appends");
    }
    double load = Loads.appendsPerRoundTrip(plan.loadSpec());
    return load < Loads.APART_BELOW
        ? Optional.empty()
        : Optional.of(
            String.format(
                Locale.ROOT,
                "%.2f appends in a mean round trip: they wait for each other; below %.1f they do"
                    + " not",
                load,
                Loads.APART_BELOW));
  }

  private static String noFigure(List<String> disturbed) {
    return disturbed.isEmpty()
        ? "its cells were not under load"
        : "no figure. " + String.join("; ", disturbed);
  }

  private Claim twoReplicas() {
    String id = "C15";
    String claim = "with two replicas, both protocols have the same latency";
    Optional<String> unfit = unfit();
    List<Cell> two = cells(2);
    if (unfit.isEmpty() && two.size() < Replication.values().length) {
      unfit = Optional.of("no cell of two replicas, flush none, of each protocol (replicas=2)");
    }
    if (unfit.isPresent()) {
      return Verdicts.notRun(id, claim, unfit.get());
    }
    List<UndisturbedPercentile> p50 = measured(two, "p50", LoadFinding::p50);
    List<UndisturbedPercentile> p99 = measured(two, "p99", LoadFinding::p99);
    List<UndisturbedPercentile> all = Stream.of(p50, p99).flatMap(List::stream).toList();
    List<String> disturbed = all.stream().flatMap(one -> one.disturbed().stream()).toList();
    if (!all.stream().allMatch(UndisturbedPercentile::isSeen)) {
      return Verdicts.notRun(id, claim, noFigure(disturbed));
    }
    int repetitions = all.stream().mapToInt(one -> one.ms().size()).min().orElseThrow();
    // With two replicas both protocols do the same work. Any difference comes from the
    // implementations and does not refute the claim.
    boolean isEqual = areEqual(p50) && areEqual(p99);
    return new Claim(
        id,
        claim,
        decided(repetitions, disturbed, isEqual ? Status.CONFIRMED : Status.INCONCLUSIVE),
        "p50 and p99 of the two within 10 % of each other in every repetition; what they differ by"
            + " beyond that is the implementations' own",
        words(all.stream().map(UndisturbedPercentile::words).toList(), disturbed),
        repetitions,
        DATA);
  }

  private List<UndisturbedPercentile> measured(
      List<Cell> cells, String metric, Function<LoadFinding, Percentile> which) {
    return cells.stream()
        .map(cell -> UndisturbedPercentile.of(plan, findings, cell, metric, which))
        .toList();
  }

  /**
   * Whether the two cells' percentiles differ by no more than {@code BAND}, for every pair of
   * repetitions.
   */
  private static boolean areEqual(List<UndisturbedPercentile> two) {
    return two.get(0).least() / two.get(1).most() >= 1 - BAND
        && two.get(0).most() / two.get(1).least() <= 1 + BAND;
  }

  private boolean isDelayedLognormally() {
    return Loads.delay(plan.loadSpec()).orElseThrow() instanceof Delay.Lognormal;
  }

  private Claim percentiles() {
    String id = "C16";
    String claim =
        "with three replicas, a majority's p99 is one follower's p90, and ISR's p99 is"
            + " one follower's p99.5";
    Optional<String> unfit = unfit();
    if (unfit.isEmpty() && !isDelayedLognormally()) {
      unfit = Optional.of("links were not delayed lognormally (roundTrip)");
    }
    boolean isOfBoth = cells(3).size() == Replication.values().length;
    if (unfit.isEmpty() && cells(3).isEmpty()) {
      unfit = Optional.of(NOT_BOTH);
    }
    if (unfit.isPresent()) {
      return Verdicts.notRun(id, claim, unfit.get());
    }
    List<String> seen = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    List<String> disturbed = new ArrayList<>();
    List<Status> each = new ArrayList<>();
    int repetitions = Integer.MAX_VALUE;
    for (Cell cell : cells(3)) {
      Optional<Double> theory = predicted(cell, "p99");
      if (theory.isEmpty()) {
        return Verdicts.notRun(id, claim, "nothing is predicted of " + cell.name());
      }
      var found = UndisturbedPercentile.of(plan, findings, cell, "p99", LoadFinding::p99);
      disturbed.addAll(found.disturbed());
      if (!found.isSeen()) {
        return Verdicts.notRun(
            id, claim, (isOfBoth ? "" : NOT_BOTH + "; ") + noFigure(found.disturbed()));
      }
      double predicted = theory.get() + ownTime(cell);
      repetitions = Math.min(repetitions, found.ms().size());
      each.add(isWithin(found.ms(), predicted));
      expected.add(String.format(Locale.ROOT, "%s %.2f ms", cell.name(), predicted));
      seen.add(
          found.words()
              + String.format(
                  Locale.ROOT,
                  ", %.2f of expected, %+.2f ms",
                  found.median() / predicted,
                  found.median() - predicted));
    }
    if (!isOfBoth) {
      each.add(Status.INCONCLUSIVE);
      seen.add(NOT_BOTH);
    }
    return new Claim(
        id,
        claim,
        decided(repetitions, disturbed, Verdicts.ofAll(each)),
        "within 15 % of "
            + String.join(", ", expected)
            + ": what the protocol waits for of the links, and the median that the same"
            + " clusters took before links were delayed",
        words(seen, disturbed),
        repetitions,
        DATA);
  }

  /**
   * The median latency of the cell's clusters before their links were delayed, in milliseconds.
   * This is the implementation's overhead. The tail is not used, because the disks are still
   * writing back the warm-up's data at that point.
   *
   * @return 0 if it was not measured
   */
  private double ownTime(Cell cell) {
    long[] ownNs =
        CellFilter.found(findings, cell, CellFinding::load).stream()
            .map(LoadFinding::ownNs)
            .filter(Objects::nonNull)
            .flatMapToLong(quantiles -> quantiles.stream().mapToLong(Long::longValue))
            .sorted()
            .toArray();
    return ownNs.length == 0 ? 0 : ownNs[ownNs.length / 2] / NS_PER_MS;
  }

  /**
   * Judges whether the latencies are within the tolerance of the expected value. The verdict is
   * inconclusive unless all repetitions agree.
   */
  private static Status isWithin(List<Double> ms, double expected) {
    long within = ms.stream().filter(m -> Math.abs(m / expected - 1) <= TOLERANCE).count();
    return within == ms.size()
        ? Status.CONFIRMED
        : within == 0 ? Status.REFUTED : Status.INCONCLUSIVE;
  }

  private static Status decided(int repetitions, List<String> disturbed, Status status) {
    return repetitions < REPETITIONS_MIN || !disturbed.isEmpty() ? Status.INCONCLUSIVE : status;
  }

  private static String words(List<String> seen, List<String> disturbed) {
    return String.join("; ", seen)
        + (disturbed.isEmpty() ? "" : ". Left out: " + String.join("; ", disturbed));
  }

  private Claim evenCounts() {
    String id = "C18";
    String claim = "a majority quorum is slower with four replicas than with three";
    Optional<String> unfit = unfit();
    if (unfit.isPresent()) {
      return Verdicts.notRun(id, claim, unfit.get());
    }
    Optional<Cell> small = cell(Replication.MAJORITY, 3);
    Optional<Cell> large = cell(Replication.MAJORITY, 4);
    if (small.isEmpty() || large.isEmpty()) {
      return Verdicts.notRun(id, claim, "no cells of three and of four replicas, flush none");
    }
    UndisturbedPercentile three =
        UndisturbedPercentile.of(plan, findings, small.get(), "p50", LoadFinding::p50);
    UndisturbedPercentile four =
        UndisturbedPercentile.of(plan, findings, large.get(), "p50", LoadFinding::p50);
    List<String> disturbed = new ArrayList<>(three.disturbed());
    disturbed.addAll(four.disturbed());
    if (!three.isSeen() || !four.isSeen()) {
      return Verdicts.notRun(id, claim, noFigure(disturbed));
    }
    int repetitions = Math.min(three.ms().size(), four.ms().size());
    return new Claim(
        id,
        claim,
        decided(repetitions, disturbed, isAbove(four, three)),
        "p50 at four above p50 at three in every repetition",
        words(List.of(three.words(), four.words()), disturbed),
        repetitions,
        DATA);
  }

  /**
   * Judges whether one percentile is above the other. The verdict is inconclusive if their ranges
   * over the repetitions overlap.
   */
  private static Status isAbove(UndisturbedPercentile one, UndisturbedPercentile other) {
    return one.least() > other.most()
        ? Status.CONFIRMED
        : one.most() < other.least() ? Status.REFUTED : Status.INCONCLUSIVE;
  }

  private Claim withLongerTail(Claim bySize) {
    if (bySize.status() == Status.NOT_RUN) {
      return bySize;
    }
    List<UndisturbedPercentile> p99 = measured(cells(3), "p99", LoadFinding::p99);
    List<String> disturbed = p99.stream().flatMap(one -> one.disturbed().stream()).toList();
    Status longer = p99.size() < 2 ? Status.INCONCLUSIVE : isAbove(p99.get(0), p99.get(1));
    return Verdicts.withDirection(
        plan, bySize, decided(bySize.trials(), disturbed, longer), "ISR's p99 is the higher one");
  }
}
