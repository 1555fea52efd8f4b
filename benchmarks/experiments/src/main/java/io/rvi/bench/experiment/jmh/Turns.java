package io.rvi.bench.experiment.jmh;

import static io.rvi.bench.analysis.PairedRatio.rounded;

import io.rvi.bench.analysis.ForkSpread;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.finding.Slices.Slice;
import io.rvi.bench.plan.Cell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The turns in which the forks of a paired benchmark measured its designs. They give intervals to
 * as few as two forks. A design leaves a fork's rounds once its tail is known, so the numbers of
 * turns differ, and a ratio uses the rounds that both designs took part in.
 */
final class Turns {
  static final Turns NONE = new Turns(List.of(), (cell, role) -> Optional.empty());

  private final List<StoredFork> forks;
  private final BiFunction<Cell, Role, Optional<TurnsP99>> findP99;

  /** An entry's scores are asked for often, and a p99's interval is slow to find. */
  private final Map<Subject, Optional<TurnsP99>> tails = new HashMap<>();

  private record Subject(Cell cell, Role role) {}

  private Turns(List<StoredFork> forks, BiFunction<Cell, Role, Optional<TurnsP99>> findP99) {
    this.findP99 = findP99;
    this.forks = List.copyOf(forks);
  }

  static Turns of(RunData run, JmhEntry entry) {
    return entry.rules().resamplesTurns() ? of(run, StoredFork.all(run, entry)) : NONE;
  }

  static Turns of(RunData run, List<StoredFork> forks) {
    return new Turns(forks, (cell, role) -> TurnsP99.of(run, forks, cell, role));
  }

  boolean areStored() {
    return !forks.isEmpty();
  }

  /** Whether there are enough forks for intervals. */
  boolean giveIntervals() {
    return forks.size() >= CitingRule.CLUSTERS_MIN;
  }

  /** Returns the p99 of all forks' appends, if that is the figure and they are enough for it. */
  Optional<TurnsP99> p99(Cell cell, MainFigure main) {
    boolean isP99 = main.equals(MainFigure.P99) || main.equals(MainFigure.BASELINE_P99);
    return isP99 && giveIntervals()
        ? tails.computeIfAbsent(
            new Subject(cell, main.role()), one -> findP99.apply(cell, one.role()))
        : Optional.empty();
  }

  /**
   * Gives the forks' mean of a median or a ratio its interval, and the turns as its sample. It is
   * unchanged if a fork has no value or no turns.
   *
   * @param values each fork's only value
   */
  Figure applyTo(Figure mean, List<List<Double>> values, Cell cell, MainFigure main) {
    Double value = mean.value();
    if (value == null
        || main.kind() != MainFigure.Kind.LATENCY
        || !giveIntervals()
        || values.size() != forks.size()) {
      return mean;
    }
    List<double[]> turns = forks.stream().map(fork -> logs(fork, cell, main)).toList();
    if (turns.stream().anyMatch(logs -> logs.length == 0)) {
      return mean;
    }
    double[] levels = values.stream().mapToDouble(fork -> StrictMath.log(fork.get(0))).toArray();
    ForkSpread spread = main.against() == null ? ForkSpread.MEDIAN : ForkSpread.RATIO;
    double factor = StrictMath.exp(spread.margin(levels, turns));
    return new Figure(
        value,
        mean.unit(),
        rounded(value / factor),
        rounded(value * factor),
        false,
        turns.stream().mapToInt(logs -> logs.length).sum(),
        "");
  }

  private static double[] logs(StoredFork fork, Cell cell, MainFigure main) {
    List<Slice> own = fork.turns(cell, main.role());
    String against = main.against();
    return against == null
        ? ForkSpread.logMedians(own)
        : ForkSpread.logRatios(own, fork.turns(against));
  }
}
