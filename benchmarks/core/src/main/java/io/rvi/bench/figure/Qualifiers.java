package io.rvi.bench.figure;

import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Structured values for facts that the decision table and the figures' notes state as text. Reports
 * base their decisions on these values, so the text is free to change.
 *
 * @param preview whether the loads had too few repetitions for confidence intervals
 * @param coldJvms whether the nodes ran without the optimizing compiler, or JMH warmed them too
 *     briefly
 * @param interruptions how often the run was resumed
 * @param marks the marks of each decision table row that has any, by cell name
 * @param pooled the number of operations behind each pooled percentile, by figure id
 */
public record Qualifiers(
    int version,
    boolean preview,
    boolean coldJvms,
    int interruptions,
    Map<String, List<Mark>> marks,
    Map<String, Long> pooled) {
  /** The format version that this release writes. */
  public static final int VERSION = 1;

  /** Sorts the maps, so that the stored form is reproducible. */
  public Qualifiers {
    marks = new TreeMap<>(marks);
    pooled = new TreeMap<>(pooled);
  }

  /** The marks of a cell. */
  public List<Mark> marksOf(String cell) {
    return marks.getOrDefault(cell, List.of());
  }
}
