package io.rvi.bench.internal.experiments.deployment;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * What each repetition of a cell goes through, stored as {@code config/deployment.json}.
 *
 * @param pauseMs how long one node is paused in every second; 0 for no pauses
 * @param trials the number of trials of each event in each repetition
 */
public record DeploymentPlan(
    int partitions, int producers, long pauseMs, List<Event> events, int trials) {
  /** The experiment's name in keys, files and result ids. */
  public static final String NAME = "deployment";

  /** Failures in the order of injection. Kills come last, because a restarted JVM is cold. */
  public enum Event {
    /**
     * The nodes and ZooKeeper servers of a zone with the most nodes stop responding. No connection
     * is reset.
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

  /** The partition of an append. All loads of the experiment are round robin. */
  public int partition(long index) {
    return (int) (index % partitions);
  }

  /** A partition is stalled if an append waits for longer than this. */
  public static Duration stallThreshold(Duration failureDetection) {
    return failureDetection.dividedBy(4);
  }
}
