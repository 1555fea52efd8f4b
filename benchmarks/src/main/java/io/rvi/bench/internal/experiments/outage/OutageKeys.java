package io.rvi.bench.internal.experiments.outage;

import io.rvi.bench.config.ExperimentChoice;
import io.rvi.bench.internal.engine.KeyChecks;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;

/** The keys of experiment {@code outage}. */
public final class OutageKeys {
  public static final Setting<Integer> TRIALS =
      KeyChecks.range("outageTrials", 30, 1, 1_000, "Trials per outage event at outageReplicas.");

  public static final Setting<Integer> TRIALS_ELSEWHERE =
      KeyChecks.range(
          "outageTrialsElsewhere",
          3,
          0,
          1_000,
          "Trials per outage event at other replica counts; 0 skips them.");

  public static final Setting<List<Integer>> REPLICAS =
      KeyChecks.counts("outageReplicas", "3", "Replica counts that get outageTrials trials.");

  public static final Setting<Integer> RATE =
      KeyChecks.range(
          "outageRatePerSecond",
          200,
          100,
          2_000,
          "Append rate in the outage and slow experiments. It sets the resolution of"
              + " outage times.");

  public static final Setting<List<String>> EVENTS =
      new Setting<>(
          "outageEvents",
          KeyChecks.listOf(SettingType.TEXT),
          ExperimentChoice.EVERY_EVENT,
          "Outage events: every, or any of none, leader-kill, follower-kill,"
              + " controller-kill, leader-isolated, leader-cut-off, leader-paused,"
              + " zookeeper-server-lost, zookeeper-quorum-lost, quorum-and-follower-lost,"
              + " leader-stop, rolling-restart.",
          KeyChecks::complainOfList);

  public static final Setting<List<String>> EVENTS_ELSEWHERE =
      new Setting<>(
          "outageEventsElsewhere",
          KeyChecks.listOf(SettingType.TEXT),
          ExperimentChoice.EVERY_EVENT,
          "Subset of outageEvents to run at other replica counts.",
          KeyChecks::complainOfList);

  private OutageKeys() {}

  /** All of them, in the order in which they are shown. */
  static List<Setting<?>> all() {
    return List.of(TRIALS, TRIALS_ELSEWHERE, REPLICAS, RATE, EVENTS, EVENTS_ELSEWHERE);
  }
}
