package io.rvi.bench.experiment.jmh;

import io.rvi.bench.plan.Cell;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Locale;

/**
 * The names of JMH's secondary results. The forks that write the results and the code that reads
 * them both use these names.
 */
public final class Labels {

  /**
   * This label and the next three are the names of error counts. Each count is above 0 only if
   * something went wrong in a trial.
   */
  public static final String VIOLATIONS = "violations";

  public static final String UNAVAILABLE = "unavailable";
  public static final String UNEXPLAINED_LOSS = "unexplainedLoss";
  public static final String UNPAIRED = "unpaired";

  /** Set by a fork in which a backend's nodes shared one server JVM. */
  static final String SERVER_JVM = "sharedJvm";

  /** The number of attempts that were void before their fault, and were replaced. */
  public static final String REPLACED = "replaced";

  private Labels() {}

  /**
   * Returns the label of a figure for one cell of a paired benchmark, such as {@code isr.n3.p50},
   * or {@code isr.n3.group.p50} if the cells differ in their flush class (their fsync policy). A
   * paired benchmark measures several cells in each fork.
   */
  public static String of(Cell cell, List<Cell> all, String figure) {
    boolean hasOneClass = all.stream().allMatch(other -> other.flush() == cell.flush());
    return cell.backend()
        + ".n"
        + cell.replicas()
        + (hasOneClass ? "" : "." + flush(cell))
        + "."
        + figure;
  }

  /**
   * Returns the name of the ratio of a cell's median to another backend's median. Ordinary runs use
   * the same name.
   */
  public static String against(Cell cell, Cell other) {
    return "p50.against-"
        + other.backend()
        + (other.flush() == cell.flush() ? "" : "-flush-" + flush(other));
  }

  /**
   * Returns the cells whose medians are the denominators of this cell's ratios. As in an ordinary
   * run, they belong to other backends. Each has either a weaker flush class, or the same flush
   * class and a backend name that is earlier in the alphabet.
   */
  public static List<Cell> denominators(Cell cell, List<Cell> all) {
    return all.stream()
        .filter(
            other -> other.replicas() == cell.replicas() && !other.backend().equals(cell.backend()))
        .filter(
            other ->
                other.flush() == cell.flush()
                    ? other.backend().compareTo(cell.backend()) < 0
                    : other.flush().compareTo(cell.flush()) < 0)
        .toList();
  }

  /** A cell's flush class as a value of the parameter {@code flush}. */
  static String flush(Cell cell) {
    return cell.flush().name().toLowerCase(Locale.ROOT);
  }

  /** Returns the label of a mark (a warning) on one figure. */
  public static String mark(String figure, Mark mark) {
    return "mark." + figure + "." + word(mark);
  }

  /** Returns the label of a mark that applies to every figure. */
  static String mark(Mark mark) {
    return "mark." + word(mark);
  }

  private static String word(Mark mark) {
    return mark.label().toLowerCase(Locale.ROOT).replace(' ', '-');
  }
}
