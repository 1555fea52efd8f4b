package io.rvi.bench.internal.experiments.latency;

import io.rvi.bench.internal.engine.KeyChecks;
import io.rvi.bench.lab.link.Delay;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The keys of experiment {@code latency} that its cells do not share with others. */
public final class LatencyKeys {
  /** The text for every replica count of the run. */
  public static final String EVERY = "every";

  public static final Setting<List<String>> REPLICAS =
      new Setting<>(
          "latencyReplicas",
          KeyChecks.listOf(SettingType.TEXT),
          EVERY,
          "Replica counts for the latency experiment, or every.",
          LatencyKeys::complainOfReplicas);

  public static final Setting<Integer> REPETITIONS =
      KeyChecks.range(
          "latencyRepetitions",
          0,
          0,
          100,
          "Repetitions of the latency experiment; 0 uses repetitions. Confidence"
              + " intervals need 10.");

  /** Of {@code io.rvi.bench.experiment.Workload.Rhythm}. */
  private static final Set<String> RHYTHMS = Set.of("constant", "poisson", "bursts");

  public static final Setting<String> ARRIVALS =
      new Setting<>(
          "arrivals",
          SettingType.TEXT,
          "constant",
          "Arrival pattern in the latency experiment: constant, poisson or bursts (ten at"
              + " once), at the same mean rate.",
          value -> RHYTHMS.contains(value) ? "" : "must be constant, poisson or bursts");

  public static final Setting<Duration> SATURATION =
      new Setting<>(
          "saturation",
          SettingType.DURATION,
          "4s",
          "Length of the full-speed load that measures throughput; 0ms skips it.",
          value -> value.toHours() >= 1 ? "must be below 1h" : "");

  public static final Setting<String> LINK_DELAY =
      new Setting<>(
          "linkDelay",
          SettingType.TEXT,
          "0ms",
          "One-way delay between nodes in the latency experiment, such as 2ms,"
              + " uniform(1ms, 5ms) or lognormal(10ms, 0.6).",
          LatencyKeys::complainOfDelay);

  private LatencyKeys() {}

  /** All of them, in the order in which they are shown. */
  static List<Setting<?>> all() {
    return List.of(SATURATION, LINK_DELAY, REPLICAS, REPETITIONS, ARRIVALS);
  }

  private static String complainOfReplicas(List<String> values) {
    boolean areKnown =
        values.equals(List.of(EVERY))
            || values.stream().allMatch(text -> text.strip().matches("[1-9]"));
    return areKnown ? KeyChecks.complainOfList(values) : "must be numbers from 1 to 9, or every";
  }

  private static String complainOfDelay(String text) {
    try {
      return Delay.parse(text) instanceof Delay.Recorded
          ? "does not accept recorded delays, because a bundle must be verifiable without"
              + " external files"
          : "";
    } catch (IllegalArgumentException e) {
      return "is not a valid delay: " + e.getMessage();
    }
  }
}
