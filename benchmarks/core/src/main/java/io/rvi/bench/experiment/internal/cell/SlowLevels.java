package io.rvi.bench.experiment.internal.cell;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.SlowLevel;
import io.rvi.bench.experiment.SlowLevel.Kind;
import io.rvi.bench.experiment.SlowPlan;
import io.rvi.bench.lab.Topology;
import java.time.Duration;

/** The timing of slow-follower levels, shared by their trials and baselines. */
public final class SlowLevels {
  /** The time from the start of one pause to the start of the next. */
  public static final long PAUSE_EVERY_NS = 1_000_000_000;

  /** With this many replicas, both ends of a cut link can still reach a third node. */
  private static final int CUT_REPLICAS_MIN = 3;

  private SlowLevels() {}

  /** The milliseconds added to a round trip between a slow follower and another node. */
  public static long addedRoundTripMs(SlowLevel level) {
    return level.kind() == Kind.DELAY ? 2 * level.millis() : 0;
  }

  /** Whether the level can be applied to a cell's cluster. */
  public static boolean appliesTo(SlowLevel level, Cell cell) {
    return cell.replicas() > level.followers()
        && (level.kind() == Kind.PAUSES || !cell.has(Cell.Trait.NO_LINK_FAULTS))
        && (level.kind() != Kind.PAUSES || cell.topology() != Topology.EMBEDDED)
        && (level.kind() != Kind.LINK_CUT || cell.replicas() >= CUT_REPLICAS_MIN);
  }

  /** How long a level lasts. */
  public static Duration length(SlowPlan plan, SlowLevel level) {
    return level.kind() == Kind.LINK_CUT ? Duration.ofMillis(level.millis()) : plan.length();
  }

  /** How long the cluster is measured before a level is applied. */
  public static Duration before(SlowPlan plan) {
    return plan.length().dividedBy(2);
  }
}
