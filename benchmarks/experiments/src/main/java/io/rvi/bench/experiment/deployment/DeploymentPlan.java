package io.rvi.bench.experiment.deployment;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * The parameters of the deployment experiment, stored as {@code config/deployment.json}.
 *
 * @param pauseMs how long one node is paused in every second; 0 for no pauses
 * @param trials the number of trials of each event in each repetition
 */
record DeploymentPlan(int partitions, int producers, long pauseMs, List<Event> events, int trials) {
  /** The experiment's name in keys, files and result ids. */
  public static final String NAME = "deployment";

  /**
   * The kinds of failure, in the order of injection. Kills come last, because a restarted JVM is
   * cold and would affect the trials that follow.
   */
  public enum Event {
    /**
     * All nodes and ZooKeeper servers in one zone stop responding, and no connection is reset. The
     * zone is one of those with the most nodes.
     */
    ZONE_LOSS,
    /** A node's process is killed, which resets its connections. */
    NODE_KILL;

    /** The event's name in result ids. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public DeploymentPlan {
    events = List.copyOf(events);
  }

  /** The total number of failure trials in one repetition. */
  public int failures() {
    return events.size() * trials;
  }

  /**
   * Returns the partition of the append with this index. All loads of the experiment use the
   * partitions in round-robin order.
   */
  public int partition(long index) {
    return (int) (index % partitions);
  }

  /**
   * Returns the stall threshold. A partition is stalled if an append waits for longer than this.
   */
  public static Duration stallThreshold(Duration failureDetection) {
    return failureDetection.dividedBy(4);
  }
}
