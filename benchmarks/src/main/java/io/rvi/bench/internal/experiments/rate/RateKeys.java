package io.rvi.bench.internal.experiments.rate;

import io.rvi.bench.internal.engine.KeyChecks;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;

/** The keys of experiment {@code rate}. */
public final class RateKeys {
  /** Slower ones have no percentile within a rung; faster ones are beyond a single sender. */
  private static final int RATE_MIN = 10;

  private static final int RATE_MAX = 100_000;

  public static final Setting<List<Integer>> RATES =
      new Setting<>(
          "rates",
          KeyChecks.listOf(SettingType.INT),
          "100, 200, 500, 1000, 2000, 5000, 10000",
          "Appends per second for the rate sweep, ascending. The sweep stops at the first"
              + " missed rate.",
          RateKeys::complainOfRates);

  public static final Setting<Duration> TIME =
      new Setting<>(
          "rateTime",
          SettingType.DURATION,
          "10s",
          "Time at each rate; the first third is not counted.",
          value ->
              value.toMillis() < 1_000 || value.toMillis() > 600_000 ? "must be 1s to 10min" : "");

  public static final Setting<Duration> LATENCY_MAX =
      new Setting<>(
          "rateLatencyMax",
          SettingType.DURATION,
          "50ms",
          "Highest p99 at which a rate counts as sustained.",
          value -> value.isZero() || value.toMillis() > 60_000 ? "must be 1us to 60s" : "");

  public static final Setting<Integer> STEPS =
      KeyChecks.range(
          "rateSteps",
          2,
          0,
          10,
          "Bisection steps between the highest sustained rate and the next rate tried.");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("rateReplicas", "3", "Replica counts for the rate sweep.");

  private RateKeys() {}

  static List<Setting<?>> all() {
    return List.of(RATES, TIME, LATENCY_MAX, STEPS, REPLICAS);
  }

  private static String complainOfRates(List<Integer> rates) {
    for (int i = 0; i < rates.size(); i++) {
      if (rates.get(i) < RATE_MIN || rates.get(i) > RATE_MAX) {
        return "must be " + RATE_MIN + " to " + RATE_MAX + " appends a second";
      }
      if (i > 0 && rates.get(i) <= rates.get(i - 1)) {
        return "must ascend, and " + rates.get(i) + " comes after " + rates.get(i - 1);
      }
    }
    return "";
  }
}
