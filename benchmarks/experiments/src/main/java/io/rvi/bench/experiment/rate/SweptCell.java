package io.rvi.bench.experiment.rate;

import io.rvi.bench.analysis.CellWarnings;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.experiment.rate.RateTable.Row;
import io.rvi.bench.experiment.rate.RateTable.Sustained;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateClimb;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.RateVerdict;
import io.rvi.bench.finding.Warning;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.RateGroups;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Summarizes the rate sweeps of one cell's clusters. */
record SweptCell(Plan run, RatePlan plan, Cell cell, List<RateFinding> found, LoadFigures figures) {
  private static final double NS_PER_MS = 1e6;
  private static final String RATE_UNIT = "records/s";
  private static final String NONE_ENDED = "no repetition came to its end";

  List<Row> rows() {
    Set<Integer> rates = new TreeSet<>(plan.ladder());
    found.forEach(one -> one.offeredRates().forEach(offered -> rates.add(offered.rate())));
    return rates.stream().map(this::row).toList();
  }

  private List<LoadFinding> loadsAt(int rate) {
    return found.stream()
        .flatMap(one -> one.offeredRates().stream())
        .filter(offered -> offered.rate() == rate)
        .map(RateFinding.OfferedRate::load)
        .toList();
  }

  private Row row(int rate) {
    List<LoadFinding> loads = loadsAt(rate);
    String remark = remark(rate, loads.size());
    int group = RateGroups.size(run, rate);
    // If no cluster was offered this rate, add the reason to each figure as a remark.
    UnaryOperator<Figure> said = one -> loads.isEmpty() ? one.withRemark(remark) : one;
    return new Row(
        cell.name(),
        rate,
        !plan.ladder().contains(rate),
        loads.size(),
        count(loads, RateVerdict.HELD),
        count(loads, RateVerdict.MISSED),
        said.apply(figures.median(loads, load -> group * load.achievedPerSecond(), RATE_UNIT)),
        said.apply(figures.percentile(loads, LoadFinding::p50)),
        said.apply(figures.percentile(loads, LoadFinding::p99)),
        said.apply(figures.percentile(loads, LoadFinding::p999)),
        said.apply(figures.median(loads, load -> load.latenessP99Ns() / NS_PER_MS, "ms")),
        outcomes(loads, group),
        marks(loads, "repetitions"),
        remark);
  }

  /**
   * Returns the warning marks of the loads. A load that missed its rate is not marked as unsteady,
   * because such a load is never steady and the mark would add nothing.
   */
  private List<String> marks(List<LoadFinding> loads, String what) {
    boolean areComparable =
        loads.stream().map(LoadFinding::targetPerSecond).distinct().count() == 1
            && loads.stream().noneMatch(LoadFinding::saturated);
    List<String> marks =
        new ArrayList<>(
            Warning.texts(ConditionMarks.of(loads, what, figures.marksFigures(), areComparable)));
    long unsteady = loads.stream().filter(load -> load.unsteady() && !load.saturated()).count();
    if (unsteady > 0 && !figures.marksFigures()) {
      String where = ": in " + unsteady + " of " + loads.size() + " " + what;
      marks.add(Mark.NOT_STEADY.label() + (loads.size() == 1 ? "" : where));
    }
    return marks;
  }

  private int count(List<LoadFinding> loads, RateVerdict wanted) {
    return (int) loads.stream().filter(load -> verdict(load) == wanted).count();
  }

  private RateVerdict verdict(LoadFinding load) {
    return RateVerdict.of(load, plan);
  }

  private static Map<Outcome, Long> outcomes(List<LoadFinding> loads, int group) {
    Map<Outcome, Long> sums = new TreeMap<>();
    for (Outcome outcome : Outcome.values()) {
      sums.put(outcome, group * loads.stream().mapToLong(load -> load.counts().of(outcome)).sum());
    }
    return sums;
  }

  private String remark(int rate, int trials) {
    if (trials == found.size()) {
      return "";
    }
    if (!plan.ladder().contains(rate)) {
      return "a step in " + trials + " of " + found.size() + " repetitions";
    }
    Set<String> reasons = new LinkedHashSet<>();
    for (RateFinding one : found) {
      if (one.offeredRates().stream().noneMatch(offered -> offered.rate() == rate)) {
        reasons.add(whyNotTried(one));
      }
    }
    String where = trials == 0 ? "" : " in " + (found.size() - trials) + " of " + found.size();
    return "not tried" + where + ": " + String.join("; ", reasons);
  }

  private String whyNotTried(RateFinding one) {
    return one.offeredRates().stream()
        .filter(offered -> !offered.step() && verdict(offered.load()) == RateVerdict.MISSED)
        .map(offered -> offered.rate() + "/s was missed")
        .findFirst()
        .orElse("the repetition failed");
  }

  Sustained sustained() {
    List<NavigableMap<Integer, RateVerdict>> climbs =
        found.stream()
            .filter(one -> one.failure() == null)
            .map(one -> RateClimb.verdicts(one, plan))
            .toList();
    List<LoadFinding> loads =
        found.stream()
            .flatMap(one -> one.offeredRates().stream())
            .map(RateFinding.OfferedRate::load)
            .toList();
    List<String> marks = marks(loads, "loads");

    Figure highest = highest(climbs);
    if (highest.value() != null) {
      highest = SustainedRate.marked(run, highest, showing(highest.value().intValue()));
    }
    if (cell.topology() == Topology.EMBEDDED) {
      marks.add(CellWarnings.ONE_JVM.text());
    }
    return new Sustained(
        cell.name(),
        highest,
        marked(next(climbs), load -> SustainedRate.atLimit(load, load.p99())),
        marks);
  }

  /**
   * Returns the loads that are the evidence for a sustained rate. Each cluster contributes the load
   * at its lowest sustained rate that is at least {@code rate}. For older bundles, only the loads
   * at exactly {@code rate} count.
   */
  private List<LoadFinding> showing(int rate) {
    if (!Rules.of(run).groupsHighRates()) {
      return loadsAt(rate);
    }
    return found.stream()
        .flatMap(
            one ->
                one.offeredRates().stream()
                    .filter(
                        offered ->
                            offered.rate() >= rate && verdict(offered.load()) == RateVerdict.HELD)
                    .min(Comparator.comparingInt(RateFinding.OfferedRate::rate))
                    .stream())
        .map(RateFinding.OfferedRate::load)
        .toList();
  }

  private Figure marked(Figure rate, Function<LoadFinding, List<Mark>> marks) {
    Double value = rate.value();
    return value == null ? rate : figures.marked(rate, loadsAt(value.intValue()), marks);
  }

  private Figure highest(List<NavigableMap<Integer, RateVerdict>> climbs) {
    if (climbs.isEmpty()) {
      return Figure.missing(RATE_UNIT, NONE_ENDED);
    }
    Integer rate = heldByAll(climbs);
    if (rate == null) {
      return Figure.missing(RATE_UNIT, "no rate that was offered held in every repetition");
    }
    if (!carries(rate)) {
      return Figure.missing(
          RATE_UNIT, rate + "/s held, but a p99 of so few appends decides nothing");
    }
    Figure figure =
        next(climbs).value() == null
            ? Figure.atLeast(rate, RATE_UNIT, climbs.size())
            : Figure.of(rate, RATE_UNIT, climbs.size());
    return climbs.size() == found.size()
        ? figure
        : figure.withRemark((found.size() - climbs.size()) + " more repetition(s) failed");
  }

  private static @Nullable Integer heldByAll(List<NavigableMap<Integer, RateVerdict>> climbs) {
    return climbs.stream()
        .flatMap(climb -> climb.keySet().stream())
        .filter(rate -> climbs.stream().allMatch(climb -> holds(climb, rate)))
        .max(Integer::compare)
        .orElse(null);
  }

  /**
   * Whether a cluster sustained a rate. If the cluster was not offered that rate, it is enough that
   * it sustained a higher one.
   */
  private static boolean holds(NavigableMap<Integer, RateVerdict> climb, int rate) {
    RateVerdict verdict = climb.get(rate);
    return verdict == null
        ? climb.tailMap(rate, false).containsValue(RateVerdict.HELD)
        : verdict == RateVerdict.HELD;
  }

  private boolean carries(int rate) {
    return loadsAt(rate).stream().allMatch(load -> load.p99().carried());
  }

  /**
   * Returns the lowest rate that at least one cluster failed to sustain, considering only rates
   * above the highest one that all clusters sustained.
   */
  private Figure next(List<NavigableMap<Integer, RateVerdict>> climbs) {
    Integer held = heldByAll(climbs);
    return climbs.stream()
        .flatMap(climb -> climb.entrySet().stream())
        .filter(entry -> entry.getValue() != RateVerdict.HELD)
        .map(Map.Entry::getKey)
        .filter(rate -> held == null || rate > held)
        .min(Integer::compare)
        .map(rate -> Figure.of(rate, RATE_UNIT, climbs.size()))
        .orElseGet(
            () ->
                Figure.missing(
                    RATE_UNIT, climbs.isEmpty() ? NONE_ENDED : "no higher rate was offered"));
  }
}
