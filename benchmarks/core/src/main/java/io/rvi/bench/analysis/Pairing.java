package io.rvi.bench.analysis;

import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.SampleSize;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Answers questions about paired loads, which are measured in interleaved slices on clusters that
 * run at the same time.
 */
public final class Pairing {

  private Pairing() {}

  /**
   * Whether a plan's grid ({@code plan.cells()}) is measured with paired loads. A plan without
   * rounds of interleaved slices gives each cell its own step instead.
   */
  public static boolean applies(Plan plan) {
    return Rules.of(plan).pairsLoads() && plan.loadSpec().rounds() != null;
  }

  /** The number of repetitions that are needed to compare the grid's loads. */
  public static int repetitionsNeeded(Plan plan) {
    return applies(plan) ? LoadFigures.forksNeeded(plan) : LoadFigures.FORKS_FOR_INTERVAL;
  }

  /** Whether the grid's nodes run in the client's JVM while under load, whatever their topology. */
  public static boolean isInOneJvm(Plan plan) {
    return plan.load() != null && Objects.equals(plan.load().oneJvm(), true);
  }

  /**
   * Whether the plan is a shortened preview. Such a preview runs in one JVM, and takes shortcuts,
   * such as measuring its baselines for a shorter time.
   */
  public static boolean isShortened(Plan plan) {
    return Rules.of(plan).shortensPreviews() && isInOneJvm(plan);
  }

  /**
   * Whether crash trials halt nodes inside the client's JVM, which the loads have already warmed
   * up. Disk-loss trials then run there too, because they reuse the clusters of the crash trials.
   */
  public static boolean haltsNodes(Plan plan) {
    boolean isAsked =
        Rules.of(plan).storesHalting()
            ? plan.load() != null && Objects.equals(plan.load().haltsNodes(), true)
            : Rules.of(plan).haltsNodesInBrief() && plan.name().equals("brief");
    return isAsked
        && isInOneJvm(plan)
        && (Loads.lossRecords(plan.loadSpec()) == 0 || Rules.of(plan).losesDisksOfHaltedNodes())
        && plan.cells().stream().anyMatch(Cell::crashes);
  }

  /**
   * Whether the plan is a shortened preview that measures only medians, because it has no
   * saturation load and too few appends for a p99.
   */
  public static boolean hasOnlyMedians(Plan plan) {
    LoadSpec loadSpec = plan.loadSpec();
    double appends = loadSpec.ratePerSecond() * loadSpec.measured().toMillis() / 1e3;
    return isShortened(plan)
        && loadSpec.saturation().isZero()
        && appends * Repetitions.of(plan).underLoad() < SampleSize.carriedFrom(0.99);
  }

  /**
   * Whether, in some repetition, this cell and its counterpart on another backend ran in different
   * sets of clusters, and so were not paired.
   */
  public static boolean wasApart(Plan plan, Findings findings, Cell cell) {
    return plan.cells().stream()
        .filter(other -> areCounterparts(cell, other))
        .anyMatch(
            other -> PairedRatio.wereApart(medians(findings, cell), medians(findings, other)));
  }

  /**
   * Whether two cells have the same replica count, flush class and record size, but not the same
   * backend.
   */
  public static boolean areCounterparts(Cell one, Cell other) {
    return !one.backend().equals(other.backend())
        && one.replicas() == other.replicas()
        && one.flush() == other.flush()
        && one.recordBytes() == other.recordBytes();
  }

  /** The medians of a cell's slices, by repetition. */
  public static List<Series> medians(Findings findings, Cell cell) {
    return medians(findings, cell.name());
  }

  /** The medians of the named cell's slices at the base rate, by repetition. */
  public static List<Series> medians(Findings findings, String cell) {
    return medians(findings, cell, LoadLevel.BASE);
  }

  /** The medians of the named cell's slices at the given load level, by repetition. */
  public static List<Series> medians(Findings findings, String cell, LoadLevel level) {
    return findings.cells().stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(
            found ->
                Stream.ofNullable(found.load(level))
                    .flatMap(load -> Series.of(found.fork(), load.slices())))
        .toList();
  }
}
