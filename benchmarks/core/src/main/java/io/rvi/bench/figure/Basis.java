package io.rvi.bench.figure;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a figure is, and how it was measured.
 *
 * @param meaning one sentence that describes the figure; empty in bundles that store none
 * @param unit the unit as written in a citation
 * @param sample the observations; null if there is no value, or the value is theoretical or a
 *     setting
 * @param cell a description of the cell; empty if the plan has no such cell
 * @param load such as {@code 500 appends/s}; empty if none applies
 * @param conditions the load, topology and settings, the most important first
 * @param caveats limitations other than the figure's marks (warnings) and the run's problems
 */
public record Basis(
    String meaning,
    String unit,
    @Nullable Sample sample,
    String cell,
    String load,
    List<String> conditions,
    List<String> caveats,
    Subject subject,
    FigureContext context) {
  /** The stored condition of nodes that shared the client's JVM. */
  public static final String ONE_JVM = "one JVM (not citable)";

  /** The condition of a load whose nodes shared a JVM with each other, but not with the client. */
  public static final String SERVER_JVM = "one server JVM (latencies exclude GC pauses)";

  /** Properties that determine which problems and caveats apply to a figure. */
  public enum Trait {
    /** The figure comes from trials, whether or not they gave a value. */
    MEASURED,
    /** The figure describes a steady load, and not a fault. */
    UNDER_LOAD,
    /** The figure's value depends on JIT compilation. */
    SPEED,
    /**
     * The marks of the figure's load are stored on the figure itself, so marks on other figures of
     * the same cell do not apply to it.
     */
    OWN_MARKS
  }

  /**
   * Where a figure comes from.
   *
   * @param cells the cells that the figure depends on; none for a baseline
   * @param part the event or slowdown level that was measured; empty if there is none
   */
  public record Subject(String experiment, List<String> cells, String part, List<Trait> traits) {}

  /** Whether the figure has a trait. */
  public boolean has(Trait trait) {
    return subject.traits().contains(trait);
  }
}
