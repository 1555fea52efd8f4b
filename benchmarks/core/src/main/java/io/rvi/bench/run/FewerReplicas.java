package io.rvi.bench.run;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** The replica counts that remain of a list, and the reason why the others are left out. */
public record FewerReplicas(List<Integer> kept, String reason) {

  /**
   * Keeps the counts from {@code minInSync} to {@code hosts}. Returns empty if that is all of them,
   * or none, which the caller must refuse.
   *
   * @param whose the words with which the reason starts, such as {@code the preset's}
   */
  public static Optional<FewerReplicas> of(
      List<Integer> counts, int minInSync, int hosts, String whose) {
    List<Integer> kept = counts.stream().filter(n -> n >= minInSync && n <= hosts).toList();
    if (kept.isEmpty() || kept.equals(counts)) {
      return Optional.empty();
    }
    StringJoiner reason = new StringJoiner("; those ", whose + " replica counts ", "");
    if (Collections.min(counts) < minInSync) {
      reason.add("below " + minInSync + " are left out: they cannot reach your min ISR");
    }
    if (Collections.max(counts) > hosts) {
      reason.add("above " + hosts + " are left out: each replica needs a host");
    }
    return Optional.of(new FewerReplicas(kept, reason.toString()));
  }
}
