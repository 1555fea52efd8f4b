package io.rvi.bench.experiment.slow;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.finding.SlowFinding;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Counts the leader changes and ISR changes of a partition between polls. A poll that finds no
 * leader is counted, but its ISR is ignored. Thread-safe.
 */
final class RoleCount {
  private @Nullable NodeId leader;
  private @Nullable Set<NodeId> inSync;
  // The highest epoch seen so far, and its value at the last take(); -1 before the first poll.
  private long epoch = -1;
  private long epochTaken = -1;
  private int evictions;
  private int returns;
  private int leaderChanges;
  private int looks;

  /** Records the result of one poll. */
  synchronized void look(TopicDescription.Partition partition) {
    looks++;
    if (epochTaken < 0) {
      epochTaken = partition.epoch();
    }
    epoch = Math.max(epoch, partition.epoch());
    if (partition.leader().isEmpty()) {
      return;
    }
    NodeId now = partition.leader().get();
    leaderChanges += leader == null || leader.equals(now) ? 0 : 1;
    leader = now;
    if (inSync != null) {
      evictions += without(inSync, partition.inSync());
      returns += without(partition.inSync(), inSync);
    }
    inSync = partition.inSync();
  }

  private static int without(Set<NodeId> nodes, Set<NodeId> others) {
    Set<NodeId> left = new HashSet<>(nodes);
    left.removeAll(others);
    return left.size();
  }

  /**
   * Returns and resets the counts. The last known leader and ISR are kept for the next poll.
   *
   * @param lookEveryMaxNs the longest time between two polls
   */
  synchronized SlowFinding.Roles take(long lookEveryMaxNs) {
    SlowFinding.Roles roles =
        new SlowFinding.Roles(
            evictions, returns, leaderChanges, epoch - epochTaken, looks, lookEveryMaxNs);
    evictions = 0;
    returns = 0;
    leaderChanges = 0;
    looks = 0;
    epochTaken = epoch;
    return roles;
  }
}
