package io.rvi.bench.internal.experiments.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Locale;

/** The names of JMH's secondary results, for both the forks that write them and the readers. */
public final class Labels {

  /** Counts that are above 0 only if something went wrong in a trial. */
  public static final String VIOLATIONS = "violations";

  public static final String UNAVAILABLE = "unavailable";
  public static final String UNEXPLAINED_LOSS = "unexplainedLoss";
  public static final String UNPAIRED = "unpaired";

  private Labels() {}

  /** A figure of one of the cells of a paired benchmark, such as {@code isr.n3.p50}. */
  public static String of(Cell cell, String figure) {
    return cell.backend() + ".n" + cell.replicas() + "." + figure;
  }

  /** The figure that is a median over another backend's. */
  public static String against(Cell other) {
    return "p50.against-" + other.backend();
  }

  /** The cells that a cell's median is divided by: as in a run, those earlier in the alphabet. */
  public static List<Cell> denominators(Cell cell, List<Cell> all) {
    return all.stream()
        .filter(other -> Pairing.areCounterparts(cell, other))
        .filter(other -> other.backend().compareTo(cell.backend()) < 0)
        .toList();
  }

  /** A mark on one figure. */
  public static String mark(String figure, Mark mark) {
    return "mark." + figure + "." + word(mark);
  }

  /** A mark on every figure. */
  static String mark(Mark mark) {
    return "mark." + word(mark);
  }

  private static String word(Mark mark) {
    return mark.label().toLowerCase(Locale.ROOT).replace(' ', '-');
  }
}
