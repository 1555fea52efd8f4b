package io.rvi.bench.experiment.rate;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateClimb;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes the rate that a typical cluster sustains, and the warning marks of a sustained rate. */
final class SustainedRate {
  private static final String UNIT = "records/s";

  private SustainedRate() {}

  /**
   * The bounds of one cluster's capacity, which lies between the highest rate that it sustained and
   * the next higher rate that it was offered.
   *
   * @param next null if the cluster sustained every rate
   */
  private record Limit(RateFinding.OfferedRate held, @Nullable Integer next) {}

  /**
   * Returns the median of the clusters' highest sustained rates, by cell name. Cells without
   * findings are left out.
   */
  public static Map<String, Figure> medians(Plan run, Findings findings) {
    Map<String, Figure> medians = new LinkedHashMap<>();
    RatePlan plan = run.rate();
    if (plan != null && Rules.of(run).groupsHighRates()) {
      for (Cell cell : plan.cells()) {
        List<RateFinding> found =
            findings.rate().stream().filter(one -> one.cell().equals(cell.name())).toList();
        if (!found.isEmpty()) {
          medians.put(cell.name(), median(run, plan, found));
        }
      }
    }
    return medians;
  }

  /**
   * Returns the median of the clusters' highest sustained rates. A cluster's true capacity lies
   * between that rate and the next higher rate that it was offered. The interval therefore takes
   * its lower bound from the sustained rates, and its upper bound from the next higher rates.
   */
  private static Figure median(Plan run, RatePlan plan, List<RateFinding> found) {
    List<Limit> limits = found.stream().flatMap(one -> limit(one, plan).stream()).toList();
    if (limits.size() < found.size()) {
      return Figure.missing(
          UNIT, "a repetition failed, or held no rate with enough appends for a p99");
    }
    LoadFigures figures = new LoadFigures(run);
    Figure held = figures.median(limits, limit -> limit.held().rate(), UNIT);
    double value = Objects.requireNonNull(held.value());
    Figure median = Figure.atLeast(value, UNIT, limits.size());
    if (limits.stream().allMatch(limit -> limit.next() != null)) {
      Figure next = figures.median(limits, limit -> Objects.requireNonNull(limit.next()), UNIT);
      median = new Figure(value, UNIT, held.low(), next.high(), false, limits.size(), "");
      if (held.intervalKind() == IntervalKind.RANGE && next.intervalKind() == IntervalKind.RANGE) {
        median = median.withIntervalKind(IntervalKind.RANGE);
      }
    }
    return marked(run, median, limits.stream().map(limit -> limit.held().load()).toList());
  }

  /** Whether the sweep offered each rate too briefly to call any of them sustained. */
  static boolean hasShortSteps(Plan run) {
    RatePlan plan = run.rate();
    return plan != null && plan.length().compareTo(RateGroups.STEP_MIN) < 0;
  }

  /**
   * Adds a warning mark to a rate if the sweep offered each rate too briefly. Such a run still went
   * as planned, so this mark does not affect the run's verdict.
   */
  static Figure limited(Plan run, Figure rate) {
    return hasShortSteps(run) && rate.value() != null
        ? rate.withMarks(List.of(Mark.SHORT_STEPS))
        : rate;
  }

  /**
   * Adds a warning mark to each sustained rate and each next higher rate in a table, if the sweep
   * offered each rate too briefly.
   */
  static RateTable limited(Plan run, RateTable table) {
    return new RateTable(
        table.latencyMaxMs(),
        table.rows(),
        table.sustained().stream()
            .map(
                one ->
                    new RateTable.Sustained(
                        one.cell(),
                        limited(run, one.rate()),
                        limited(run, one.next()),
                        one.marks()))
            .toList());
  }

  /** Returns a sustained rate with the warning marks of the loads that are its evidence. */
  static Figure marked(Plan run, Figure rate, List<LoadFinding> held) {
    return new LoadFigures(run)
        .marked(rate, held, load -> marks(run, load))
        .withMarks(SliceMarks.ofTrend(held));
  }

  private static Optional<Limit> limit(RateFinding found, RatePlan plan) {
    NavigableMap<Integer, RateVerdict> verdicts = RateClimb.verdicts(found, plan);
    Integer held = found.failure() == null ? RateClimb.highestHeld(verdicts) : null;
    return found.offeredRates().stream()
        .filter(offered -> held != null && offered.rate() == held && offered.load().p99().carried())
        .findAny()
        .map(offered -> new Limit(offered, verdicts.higherKey(offered.rate())));
  }

  /**
   * Returns the warning marks of a load that sustained its rate. Marks on the tail latency are
   * omitted, because a disturbed tail can make a rate fail but cannot make it pass. The mark for a
   * busy load generator is omitted for the same reason. A busy generator is also normal at a high
   * rate, because its thread does the client's work for each append.
   */
  private static List<Mark> marks(Plan run, LoadFinding load) {
    return atLimit(load, load.p50()).stream()
        .filter(mark -> mark != Mark.SENDER_BUSY || !Rules.of(run).groupsHighRates())
        .toList();
  }

  /**
   * Returns a percentile's marks, except those for exhausted CPUs and a missed rate. Both are
   * expected in a search for the highest rate.
   */
  static List<Mark> atLimit(LoadFinding load, Percentile percentile) {
    return load.marks(percentile).stream()
        .filter(mark -> mark != Mark.CPU_STARVED && mark != Mark.SATURATED)
        .toList();
  }
}
