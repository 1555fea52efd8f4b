package io.rvi.spi;

import io.rvi.api.Flush;

/**
 * A feature that the harness assumes a backend has, unless the backend lists the feature in {@link
 * LogBackend#missingFeatures}.
 *
 * <p>If a backend lacks a feature, a run skips the following work:
 *
 * <ul>
 *   <li>Without {@code FLUSH_NONE}, {@code FLUSH_GROUP} or {@code FLUSH_EACH}, it skips that flush
 *       class (a value of the {@code flush} setting, which says when a replica must fsync). A
 *       backend that lacks only {@code FLUSH_GROUP} runs that class too, and is then started with
 *       {@code flush=each}.
 *   <li>Without {@code EMBEDDED}, which no {@code ServerBackend} has, it skips everything under
 *       {@code topology=embedded}.
 *   <li>Without {@code PROCESSES}, it uses {@code topology=embedded} for every backend. It skips
 *       this backend instead if another one cannot be embedded, or was asked to run as processes.
 *   <li>Without {@code LINK_FAULTS}, it skips the work that delays or cuts traffic between nodes:
 *       latency measurements with {@code linkDelay}, trials that delay or cut off a follower or
 *       isolate the leader, the {@code deployment} experiment, and fault schedules that act on the
 *       network.
 *   <li>Without {@code PLACEMENT}, it skips the {@code deployment} experiment. In other
 *       experiments, a cluster has exactly as many nodes as replicas.
 *   <li>Without {@code REMOTE_HOSTS}, it skips everything under {@code topology=hosts} or {@code
 *       topology=kubernetes}.
 *   <li>Without {@code FIXED_MEMBERSHIP}, it skips crash trials that kill replicas one by one, in
 *       clusters of more than three replicas.
 * </ul>
 */
public enum Feature {
  /** Flush class {@code none}. */
  FLUSH_NONE,
  /** Flush class {@code group}. */
  FLUSH_GROUP,
  /** Flush class {@code each}. */
  FLUSH_EACH,
  /** Nodes that run inside the harness's JVM. */
  EMBEDDED,
  /** Traffic between nodes passes through the harness's proxies, which can cut and delay it. */
  LINK_FAULTS,
  /**
   * Each partition has its own replicas and leader. Without this feature, one consensus group holds
   * every partition on every node.
   */
  PLACEMENT,
  /** Nodes that run on other machines than the harness. */
  REMOTE_HOSTS,
  /**
   * A crashed node still counts toward the size of the quorum. Without this feature, the quorum
   * shrinks after each crash, so a cluster survives more consecutive crashes than simultaneous
   * ones.
   */
  FIXED_MEMBERSHIP,
  /** A node exits when asked to stop, even under load. */
  ORDERLY_STOP,
  /** Nodes that clients can reach from another JVM. */
  PROCESSES;

  /** The feature that a flush class needs. */
  public static Feature of(Flush flush) {
    return switch (flush) {
      case NONE -> FLUSH_NONE;
      case GROUP -> FLUSH_GROUP;
      case EACH -> FLUSH_EACH;
    };
  }
}
