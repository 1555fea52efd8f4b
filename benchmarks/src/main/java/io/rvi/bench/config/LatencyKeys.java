package io.rvi.bench.config;

import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;
import java.util.Set;

/** The keys of experiment {@code latency} that its cells do not share with others. */
final class LatencyKeys {
  /** The text for every replica count of the run. */
  static final String EVERY = "every";

  private static final int REPETITIONS_MAX = 100;

  static final Setting<List<String>> REPLICAS =
      new Setting<>(
          "latencyReplicas",
          RunKeys.listOf(SettingType.TEXT),
          EVERY,
          "Replica counts for the latency experiment, or every.",
          LatencyKeys::complainOfReplicas);

  static final Setting<Integer> REPETITIONS =
      new Setting<>(
          "latencyRepetitions",
          SettingType.INT,
          "0",
          "Repetitions of the latency experiment; 0 uses repetitions. Confidence"
              + " intervals need 10.",
          value -> value < 0 || value > REPETITIONS_MAX ? "must be 0 to " + REPETITIONS_MAX : "");

  /** Of {@code io.rvi.bench.experiment.Workload.Rhythm}. */
  private static final Set<String> RHYTHMS = Set.of("constant", "poisson", "bursts");

  static final Setting<String> ARRIVALS =
      new Setting<>(
          "arrivals",
          SettingType.TEXT,
          "constant",
          "Arrival pattern in the latency experiment: constant, poisson or bursts (ten at"
              + " once), at the same mean rate.",
          value -> RHYTHMS.contains(value) ? "" : "must be constant, poisson or bursts");

  private LatencyKeys() {}

  /** All of them, in the order in which they are shown. */
  static List<Setting<?>> all() {
    return List.of(REPLICAS, REPETITIONS, ARRIVALS);
  }

  private static String complainOfReplicas(List<String> values) {
    boolean areKnown =
        values.equals(List.of(EVERY))
            || values.stream().allMatch(text -> text.strip().matches("[1-9]"));
    return areKnown ? KeyChecks.complainOfList(values) : "must be numbers from 1 to 9, or every";
  }
}
