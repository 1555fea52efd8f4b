package io.rvi.bench.terminal;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides when a run without a terminal reports that it is still working. The caller passes in the
 * current time.
 */
final class Heartbeat {
  /**
   * The longest time without output before a heartbeat line is due. A run must print a line at
   * least every 30 s, and this value leaves a margin for the polling interval.
   */
  static final Duration SILENCE_MAX = Duration.ofSeconds(25);

  private String activity = "preparing";
  private String phase = "";
  private long activitySinceNs;
  private long lastLineNs;

  Heartbeat(long nowNs) {
    activitySinceNs = nowNs;
    lastLineNs = nowNs;
  }

  synchronized void began(String what, long nowNs) {
    activity = what;
    phase = "";
    activitySinceNs = nowNs;
  }

  synchronized void phase(String what) {
    phase = "; " + what;
  }

  synchronized void printed(long nowNs) {
    lastLineNs = nowNs;
  }

  /** Returns a heartbeat line if the run has been silent for too long, or empty otherwise. */
  synchronized Optional<String> due(long nowNs) {
    if (nowNs - lastLineNs < SILENCE_MAX.toNanos()) {
      return Optional.empty();
    }
    lastLineNs = nowNs;
    long seconds = Duration.ofNanos(nowNs - activitySinceNs).toSeconds();
    return Optional.of(
        String.format(
            Locale.ROOT, "%s: running for %d:%02d%s", activity, seconds / 60, seconds % 60, phase));
  }
}
