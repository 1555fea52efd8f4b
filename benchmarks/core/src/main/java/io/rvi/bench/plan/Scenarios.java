package io.rvi.bench.plan;

import io.rvi.bench.plan.DurabilityPlan.WriteBack;
import java.math.BigDecimal;

/** Describes what each trial event does to a cluster. */
public final class Scenarios {
  private Scenarios() {}

  /**
   * Returns how many replicas, including the leader, acknowledge the records that the event puts at
   * risk. The other replicas are down at that time.
   */
  public static int acknowledging(DurabilityEvent event, Cell cell) {
    return acknowledging(event, cell.replicas(), cell.minInSync());
  }

  private static int acknowledging(DurabilityEvent event, int replicas, int minInSync) {
    return switch (event) {
      case FOLLOWER, LEADER, ALL, TRUNCATION -> replicas;
      // Use at least min.insync.replicas, because with fewer replicas nothing would be
      // acknowledged.
      case ACK_SET, ACKER_WITH_LAGGARDS, ACKER_LAST ->
          Math.max(replicas / 2 + 1, Math.min(replicas, minInSync));
      case LAST_STANDING, UNCLEAN_ELECTION -> 1;
    };
  }

  /** Whether one acknowledging follower loses power while the other replicas only crash. */
  public static boolean mixesFailures(DurabilityEvent event) {
    return event == DurabilityEvent.ACKER_WITH_LAGGARDS || event == DurabilityEvent.ACKER_LAST;
  }

  /** Describes the whole scenario in a phrase that starts in lower case. */
  public static String describe(DurabilityEvent event, int replicas, int minInSync, Rules rules) {
    return switch (event) {
      case FOLLOWER -> "a follower loses power";
      case LEADER -> "the leader loses power";
      case ACK_SET -> "all that acknowledged lose power";
      case ALL -> "all replicas lose power";
      case ACKER_WITH_LAGGARDS, ACKER_LAST -> onePowerLoss(event, replicas, minInSync, rules);
      case LAST_STANDING -> "the last in-sync replica loses power";
      case UNCLEAN_ELECTION -> "unclean election (unsafe setting)";
      case TRUNCATION -> "truncation to the high watermark (unsafe)";
    };
  }

  /** Returns an event's name in a form that can be used within a sentence. */
  public static String describe(OutageEvent event) {
    return switch (event) {
      case NONE -> "no failure";
      case LEADER_KILL -> "leader crash";
      case FOLLOWER_KILL -> "follower crash";
      case CONTROLLER_KILL -> "controller crash";
      case LEADER_ISOLATED -> "full leader partition";
      case LEADER_CUT_OFF -> "leader partition from other servers";
      case LEADER_PAUSED -> "leader freeze";
      case LEADER_STOP -> "graceful leader stop";
      case ROLLING_RESTART -> "rolling restart (longest single gap)";
      case ZOOKEEPER_SERVER_LOST -> "loss of one ZooKeeper server";
      case ZOOKEEPER_QUORUM_LOST -> "loss of ZooKeeper's quorum";
      case QUORUM_AND_FOLLOWER_LOST -> "loss of ZooKeeper's quorum and a follower";
    };
  }

  /** Says how long a write could stay in the page cache. */
  public static String describe(WriteBack writeBack) {
    String seconds =
        BigDecimal.valueOf(writeBack.period().toMillis(), 3).stripTrailingZeros().toPlainString();
    return (writeBack.simulated() ? "simulated write-back after " : "kernel write-back within ")
        + (seconds + " s");
  }

  private static String onePowerLoss(
      DurabilityEvent event, int replicas, int minInSync, Rules rules) {
    int down = replicas - acknowledging(event, replicas, minInSync);
    String before =
        switch (down) {
          case 0 -> "";
          case 1 -> "one follower is down, ";
          default -> down + " followers are down, ";
        };
    boolean isPair = replicas - down == 2;
    if (event == DurabilityEvent.ACKER_LAST) {
      return before
          + (isPair ? "the leader crashes" : "all but one follower crash")
          + ", and then the last follower loses power";
    }
    String victim = down == 0 ? "one follower" : isPair ? "the other" : "another";
    String crash = isPair ? "the leader crashes" : "the other replicas crash";
    return before
        + victim
        + " loses power, and "
        + (rules.ordersFailures() ? "then " + crash : crash + " at the same time");
  }
}
