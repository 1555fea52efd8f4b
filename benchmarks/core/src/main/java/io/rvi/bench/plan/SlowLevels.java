package io.rvi.bench.plan;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.SlowLevel.Kind;
import java.time.Duration;

/** The timing of slowdowns, which is shared by the slow-follower trials and their baselines. */
public final class SlowLevels {
  /** The time from the start of one pause to the start of the next. */
  public static final long PAUSE_EVERY_NS = 1_000_000_000;

  /**
   * The fewest replicas for a link cut. With this many, both ends of the cut link can still reach a
   * third node.
   */
  private static final int CUT_REPLICAS_MIN = 3;

  private SlowLevels() {}

  /** The milliseconds added to a round trip between a slow follower and another node. */
  public static long addedRoundTripMs(SlowLevel level) {
    return level.kind() == Kind.DELAY ? 2 * level.millis() : 0;
  }

  /** Whether the slowdown can be applied to a cell's cluster. */
  public static boolean appliesTo(SlowLevel level, Cell cell) {
    return cell.replicas() > level.followers()
        && (level.kind() == Kind.PAUSES || !cell.has(Cell.Trait.NO_LINK_FAULTS))
        && (level.kind() != Kind.PAUSES || cell.topology() != Topology.EMBEDDED)
        && (level.kind() != Kind.LINK_CUT || cell.replicas() >= CUT_REPLICAS_MIN);
  }

  /** Returns how long a slowdown lasts. */
  public static Duration length(SlowPlan plan, SlowLevel level) {
    return level.kind() == Kind.LINK_CUT ? Duration.ofMillis(level.millis()) : plan.length();
  }

  /** Returns how long the cluster is measured before a slowdown is applied. */
  public static Duration before(SlowPlan plan) {
    return plan.length().dividedBy(2);
  }
}
