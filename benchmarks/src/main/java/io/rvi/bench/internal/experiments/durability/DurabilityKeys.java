package io.rvi.bench.internal.experiments.durability;

import io.rvi.api.Flush;
import io.rvi.bench.config.ExperimentChoice;
import io.rvi.bench.internal.engine.KeyChecks;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;

/** The keys of experiment {@code durability}. */
public final class DurabilityKeys {
  public static final Setting<Integer> TRIALS =
      KeyChecks.range(
          "durabilityTrials", 3, 1, 1_000, "Trials per durability event, flush class and backend.");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("durabilityReplicas", "3", "Replica counts for durability trials.");

  public static final Setting<List<Flush>> FLUSH =
      new Setting<>(
          "durabilityFlush",
          KeyChecks.listOf(SettingType.oneOf(Flush.class)),
          "none, group, each",
          "Flush classes for durability trials.",
          KeyChecks::complainOfList);

  public static final Setting<List<String>> EVENTS =
      new Setting<>(
          "durabilityEvents",
          KeyChecks.listOf(SettingType.TEXT),
          ExperimentChoice.EVERY_EVENT,
          "Durability events: every, or any of follower, leader, ack-set, all,"
              + " acker-with-laggards, last-standing, unclean-election, truncation.",
          KeyChecks::complainOfList);

  private DurabilityKeys() {}

  static List<Setting<?>> all() {
    return List.of(TRIALS, REPLICAS, FLUSH, EVENTS);
  }
}
