package io.rvi.bench.config;

import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;

/** The keys of experiment {@code outage}. */
final class OutageKeys {
  static final Setting<Integer> TRIALS =
      new Setting<>(
          "outageTrials",
          SettingType.INT,
          "30",
          "Trials per outage event at outageReplicas.",
          value -> value < 1 || value > 1_000 ? "must be 1 to 1000" : "");

  static final Setting<Integer> TRIALS_ELSEWHERE =
      new Setting<>(
          "outageTrialsElsewhere",
          SettingType.INT,
          "3",
          "Trials per outage event at other replica counts; 0 skips them.",
          value -> value < 0 || value > 1_000 ? "must be 0 to 1000" : "");

  static final Setting<List<Integer>> REPLICAS =
      new Setting<>(
          "outageReplicas",
          RunKeys.listOf(SettingType.INT),
          "3",
          "Replica counts that get outageTrials trials.",
          KeyChecks::complainOfCounts);

  static final Setting<Integer> RATE =
      new Setting<>(
          "outageRatePerSecond",
          SettingType.INT,
          "200",
          "Append rate in the outage and slow experiments. It sets the resolution of"
              + " outage times.",
          value -> value < 100 || value > 2_000 ? "must be 100 to 2000" : "");

  static final Setting<List<String>> EVENTS =
      new Setting<>(
          "outageEvents",
          RunKeys.listOf(SettingType.TEXT),
          ExperimentChoice.EVERY_EVENT,
          "Outage events: every, or any of none, leader-kill, follower-kill,"
              + " controller-kill, leader-isolated, leader-cut-off, leader-paused,"
              + " zookeeper-server-lost, zookeeper-quorum-lost, quorum-and-follower-lost,"
              + " leader-stop, rolling-restart.",
          KeyChecks::complainOfList);

  static final Setting<List<String>> EVENTS_ELSEWHERE =
      new Setting<>(
          "outageEventsElsewhere",
          RunKeys.listOf(SettingType.TEXT),
          ExperimentChoice.EVERY_EVENT,
          "Subset of outageEvents to run at other replica counts.",
          KeyChecks::complainOfList);

  private OutageKeys() {}

  /** All of them, in the order in which they are shown. */
  static List<Setting<?>> all() {
    return List.of(TRIALS, TRIALS_ELSEWHERE, REPLICAS, RATE, EVENTS, EVENTS_ELSEWHERE);
  }
}
