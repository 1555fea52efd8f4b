package io.rvi.bench.internal.experiments.slow;

import io.rvi.bench.internal.engine.KeyChecks;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;

/** The keys of experiment {@code slow}. */
public final class SlowKeys {
  public static final Setting<List<Duration>> DELAYS =
      new Setting<>(
          "slowDelays",
          KeyChecks.listOf(SettingType.DURATION),
          "1ms, 5ms, 20ms, 100ms",
          "One-way delays to apply in turn to a slow follower's links.",
          SlowKeys::complainOfDelays);

  public static final Setting<List<Integer>> FOLLOWERS =
      KeyChecks.counts(
          "slowFollowers",
          "1",
          "Numbers of simultaneously slow followers; those too large for a cluster are skipped.");

  public static final Setting<Duration> PAUSE =
      new Setting<>(
          "slowPause",
          SettingType.DURATION,
          "300ms",
          "How long a follower is paused in every second; 0ms skips this.",
          value -> value.toMillis() > 900 ? "must be 0ms to 900ms" : "");

  public static final Setting<Duration> TIME =
      new Setting<>(
          "slowTime",
          SettingType.DURATION,
          "10s",
          "How long each slowdown lasts.",
          value -> value.toMillis() < 1_000 || value.toSeconds() > 300 ? "must be 1s to 5min" : "");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("slowReplicas", "3", "Replica counts for the slow experiment.");

  public static final Setting<Duration> LINK_CUT =
      new Setting<>(
          "linkCut",
          SettingType.DURATION,
          "0ms",
          "How long the slow experiment partitions the leader from one follower; 0ms"
              + " skips this.",
          value -> value.toSeconds() > 600 ? "must be 0ms to 10min" : "");

  private SlowKeys() {}

  static List<Setting<?>> all() {
    return List.of(DELAYS, FOLLOWERS, PAUSE, TIME, REPLICAS, LINK_CUT);
  }

  private static String complainOfDelays(List<Duration> delays) {
    return delays.stream().anyMatch(delay -> delay.toMillis() < 1 || delay.toMillis() > 10_000)
        ? "must be 1ms to 10s"
        : KeyChecks.complainOfList(delays);
  }
}
