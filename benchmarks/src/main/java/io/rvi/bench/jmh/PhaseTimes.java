package io.rvi.bench.jmh;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds up how long each phase of a fork takes. The caller passes in the current time. */
final class PhaseTimes {
  private final Map<String, Long> spentNs = new LinkedHashMap<>();
  private @Nullable String current;
  private long sinceNs;

  synchronized void began(String phase, long nowNs) {
    count(nowNs);
    current = phase;
  }

  /** Says where the time went, or nothing if the fork named no phase. */
  synchronized Optional<String> text(long nowNs) {
    count(nowNs);
    return spentNs.isEmpty()
        ? Optional.empty()
        : Optional.of(
            spentNs.entrySet().stream()
                .map(one -> Math.round(one.getValue() / 1e9) + " s " + one.getKey())
                .collect(Collectors.joining(", ", "This fork spent ", "")));
  }

  private void count(long nowNs) {
    if (current != null) {
      spentNs.merge(current, nowNs - sinceNs, Long::sum);
    }
    sinceNs = nowNs;
  }
}
