package io.rvi.bench.internal.stored.meaning;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a figure is, and how it was measured.
 *
 * @param meaning one sentence; empty in bundles that store none
 * @param unit in words for a citation; null in bundles that store none
 * @param sample null if there is no value, or the value is theory or a setting
 * @param cell in words; empty if the plan has no such cell
 * @param load such as {@code 500 appends/s}; empty if none applies
 * @param conditions the load, topology and settings, the most important first
 * @param caveats limits that are neither its marks nor problems of the run
 */
public record Basis(
    String meaning,
    @Nullable String unit,
    @Nullable Sample sample,
    String cell,
    String load,
    List<String> conditions,
    List<String> caveats,
    Subject subject) {
  /** Properties that decide which problems and cautions concern a figure. */
  public enum Trait {
    /** It comes from trials, whether or not they gave a value. */
    MEASURED,
    /** It describes a steady load, and not a fault. */
    UNDER_LOAD,
    /** Its value depends on JIT compilation. */
    SPEED,
    /**
     * It carries the marks of its load itself, so those of its cell's other figures do not apply.
     */
    OWN_MARKS
  }

  /**
   * Where a figure comes from.
   *
   * @param cells those that it depends on; none for a baseline
   * @param part an event or level of the experiment; empty if it has none
   */
  public record Subject(String experiment, List<String> cells, String part, List<Trait> traits) {}

  /** Whether the figure has a trait. */
  public boolean has(Trait trait) {
    return subject.traits().contains(trait);
  }
}
