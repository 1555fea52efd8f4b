package io.rvi.bench.analysis.internal;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityEvent;

/** What a durability event does to a cluster of a given size. */
public final class Scenarios {
  private Scenarios() {}

  /**
   * How many replicas acknowledge the records that count, the leader among them; the others are
   * down meanwhile.
   */
  public static int acknowledging(DurabilityEvent event, Cell cell) {
    return acknowledging(event, cell.replicas(), cell.minInSync());
  }

  private static int acknowledging(DurabilityEvent event, int replicas, int minInSync) {
    return switch (event) {
      case FOLLOWER, LEADER, ALL, TRUNCATION -> replicas;
      // Fewer than min.insync.replicas would acknowledge nothing.
      case ACK_SET, ACKER_WITH_LAGGARDS ->
          Math.max(replicas / 2 + 1, Math.min(replicas, minInSync));
      case LAST_STANDING, UNCLEAN_ELECTION -> 1;
    };
  }

  /** The whole scenario in words, which start in lower case. */
  public static String describe(DurabilityEvent event, int replicas, int minInSync) {
    return switch (event) {
      case FOLLOWER -> "a follower loses power";
      case LEADER -> "the leader loses power";
      case ACK_SET -> "all that acknowledged lose power";
      case ALL -> "all replicas lose power";
      case ACKER_WITH_LAGGARDS ->
          onePowerLoss(replicas, replicas - acknowledging(event, replicas, minInSync));
      case LAST_STANDING -> "the last in-sync replica loses power";
      case UNCLEAN_ELECTION -> "unclean election (unsafe setting)";
      case TRUNCATION -> "truncation to the high watermark (unsafe)";
    };
  }

  private static String onePowerLoss(int replicas, int lagging) {
    if (lagging == 0) {
      return "one follower loses power, and the other replicas crash";
    }
    if (replicas == 3) {
      return "one follower lags, the other loses power, and the leader crashes";
    }
    return (lagging == 1 ? "one follower lags" : lagging + " followers lag")
        + ", another loses power, and the other replicas crash";
  }
}
