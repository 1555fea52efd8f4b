package io.rvi.bench.internal.figures;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Shape;
import io.rvi.bench.experiment.Tables;
import io.rvi.bench.internal.figures.PairedRatio.Series;
import io.rvi.bench.internal.stored.legacy.LegacyPlans;
import io.rvi.bench.internal.stored.plan.LoadLevel;
import io.rvi.bench.internal.stored.plan.Loads;
import io.rvi.bench.internal.stored.plan.Repetitions;
import io.rvi.bench.internal.stored.plan.Rules;
import io.rvi.bench.stats.SampleSize;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** What follows from measuring loads in slices, on clusters that are alive together. */
public final class Pairing {

  private Pairing() {}

  /**
   * Whether a plan's grid is loaded that way. A plan without rounds gives each cell its own step.
   */
  public static boolean applies(Plan plan) {
    return Rules.of(plan).pairsLoads() && plan.shape().rounds() != null;
  }

  /** The repetitions of the grid's loads that comparing them takes. */
  public static int repetitionsNeeded(Plan plan) {
    return applies(plan) ? LoadFigures.forksNeeded(plan) : Tables.FORKS_FOR_INTERVAL;
  }

  /** Whether the grid's nodes run in the client's JVM while under load, whatever their topology. */
  public static boolean isInOneJvm(Plan plan) {
    return plan.load() != null && Objects.equals(plan.load().oneJvm(), true);
  }

  /** Whether the plan is a preview in one JVM that saves time wherever its figures allow. */
  public static boolean isShortened(Plan plan) {
    return Rules.of(plan).shortensPreviews() && isInOneJvm(plan);
  }

  /**
   * Whether crash trials halt nodes in the client's JVM, whose code the loads have compiled.
   * Disk-loss trials take over the crash clusters, and keep them on processes.
   */
  public static boolean haltsNodes(Plan plan) {
    boolean isAsked =
        Rules.of(plan).storesHalting()
            ? plan.load() != null && Objects.equals(plan.load().haltsNodes(), true)
            : LegacyPlans.haltsNodes(plan);
    return isAsked
        && isInOneJvm(plan)
        && Loads.lossRecords(plan.shape()) == 0
        && plan.cells().stream().anyMatch(Cell::crashes);
  }

  /** Whether a shortened preview has neither bursts nor enough appends for a p99. */
  public static boolean hasOnlyMedians(Plan plan) {
    Shape shape = plan.shape();
    double appends = shape.ratePerSecond() * shape.measured().toMillis() / 1e3;
    return isShortened(plan)
        && shape.saturation().isZero()
        && appends * Repetitions.of(plan).underLoad() < SampleSize.carriedFrom(0.99);
  }

  /** Whether some repetition had a cell and another backend's counterpart in different sets. */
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

  /** The same by the cell's name. */
  public static List<Series> medians(Findings findings, String cell) {
    return medians(findings, cell, LoadLevel.BASE);
  }

  /** The same at any level. */
  public static List<Series> medians(Findings findings, String cell, LoadLevel level) {
    return findings.cells().stream()
        .filter(found -> found.cell().equals(cell))
        .flatMap(
            found ->
                Stream.ofNullable(level.load(found))
                    .flatMap(load -> Series.of(found.fork(), load.slices())))
        .toList();
  }
}
