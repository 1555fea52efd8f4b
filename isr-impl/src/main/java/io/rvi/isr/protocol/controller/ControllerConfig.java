package io.rvi.isr.protocol.controller;

import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicationRules;

/**
 * Controller settings, which must be the same on all nodes of a cluster.
 *
 * @param minInsyncReplicas {@code min.insync.replicas}, 1 or more
 * @param uncleanElection whether a replica from outside the ISR and the eligible leader replicas
 *     may lead as a last resort
 * @param metadataRetryMs how long to wait before resending unacknowledged metadata, or retrying a
 *     ZooKeeper read or write
 * @param preferredLeaderMs how often the controller moves leadership back to preferred leaders; 0
 *     disables this
 * @param absenceMs how long topic creation waits for a node that has gone missing
 * @param tickMs the interval between ticks
 * @param rules see {@link ReplicaConfig#rules()}
 * @param recoveryWaitMs how long an unclean election waits for replicas that are not registered
 */
public record ControllerConfig(
    int minInsyncReplicas,
    boolean uncleanElection,
    long metadataRetryMs,
    long preferredLeaderMs,
    long absenceMs,
    long tickMs,
    ReplicationRules rules,
    long recoveryWaitMs) {
  /** Creates a configuration whose unclean elections do not wait for absent replicas. */
  public ControllerConfig(
      int minInsyncReplicas,
      boolean uncleanElection,
      long metadataRetryMs,
      long preferredLeaderMs,
      long absenceMs,
      long tickMs,
      ReplicationRules rules) {
    this(
        minInsyncReplicas,
        uncleanElection,
        metadataRetryMs,
        preferredLeaderMs,
        absenceMs,
        tickMs,
        rules,
        0);
  }

  public ControllerConfig {
    if (minInsyncReplicas < 1
        || metadataRetryMs < 1
        || preferredLeaderMs < 0
        || absenceMs < 0
        || recoveryWaitMs < 0
        || tickMs < 1) {
      throw new IllegalArgumentException(
          "out of range: minInsyncReplicas "
              + minInsyncReplicas
              + ", metadataRetryMs "
              + metadataRetryMs
              + ", preferredLeaderMs "
              + preferredLeaderMs
              + ", absenceMs "
              + absenceMs
              + ", recoveryWaitMs "
              + recoveryWaitMs
              + ", tickMs "
              + tickMs);
    }
  }

  /** Returns a configuration with defaults for all other settings. */
  public static ControllerConfig withDefaults(int minInsyncReplicas) {
    return new ControllerConfig(
        minInsyncReplicas, false, 200, 10_000, 1_000, 50, ReplicationRules.CURRENT);
  }
}
