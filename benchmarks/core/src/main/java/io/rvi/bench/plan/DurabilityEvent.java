package io.rvi.bench.plan;

import io.rvi.api.Flush;
import java.util.Locale;

/** A failure that hits replicas after they have acknowledged records. */
public enum DurabilityEvent {
  /** One follower loses power while all replicas are caught up. */
  FOLLOWER(2),
  /** The leader loses power while all replicas are caught up. */
  LEADER(2),
  /**
   * A majority of the replicas, including the leader, acknowledges records and then loses power
   * simultaneously. If min ISR is larger than a majority, that many replicas take part. The other
   * replicas are down, and have left any in-sync set.
   */
  ACK_SET(2),
  /** All replicas are caught up, and lose power at once. */
  ALL(1),
  /**
   * Like {@link #ACK_SET}, but only one follower of the majority loses power, and then the rest of
   * the majority crashes. That follower restarts together with the replicas that were already down.
   * The rest of the majority restarts later.
   */
  ACKER_WITH_LAGGARDS(3),
  /**
   * The leader acknowledges records alone while all other replicas are down, and then loses power.
   */
  LAST_STANDING(2),
  /**
   * The leader acknowledges alone and then crashes. The others restart without it, and {@code
   * unclean.leader.election.enable} lets one of them lead.
   */
  UNCLEAN_ELECTION(2),
  /** All replicas crash at once, and each truncates its log to its high watermark on restart. */
  TRUNCATION(2),
  /**
   * Like {@link #ACKER_WITH_LAGGARDS}, but the rest of the majority crashes before the follower
   * loses power.
   */
  ACKER_LAST(3);

  /** The guarantee for acknowledged records. */
  public enum Promise {
    /** No acknowledged record is lost. */
    KEPT,
    /** Acknowledged records may be lost, and theory does not say how many. */
    MAY_BE_LOST,
    /** The records that the leader alone acknowledged are lost. */
    LOST
  }

  private final int replicasMin;

  DurabilityEvent(int replicasMin) {
    this.replicasMin = replicasMin;
  }

  /** The event's name, such as {@code ack-set}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Whether a node loses power in this event. Such an event needs volumes that can discard unsynced
   * data.
   */
  public boolean takesPower() {
    return this != UNCLEAN_ELECTION && this != TRUNCATION;
  }

  /**
   * Whether this event is meaningful for a cell. Only an in-sync set lets a leader acknowledge
   * alone. {@code UNCLEAN_ELECTION} and {@code TRUNCATION} lose records through unsafe settings,
   * not through disks. They are tested only without fsync, and only on nodes that rvi implements.
   */
  public boolean appliesTo(Cell cell) {
    boolean inSync = Replication.of(cell) == Replication.IN_SYNC_SET;
    boolean isMet =
        switch (this) {
          case FOLLOWER, LEADER, ACK_SET, ALL, ACKER_WITH_LAGGARDS, ACKER_LAST -> true;
          case LAST_STANDING -> inSync && cell.minInSync() == 1;
          case UNCLEAN_ELECTION, TRUNCATION ->
              inSync
                  && cell.minInSync() == 1
                  && cell.flush() == Flush.NONE
                  && !cell.has(Cell.Trait.EXTERNAL);
        };
    return isMet && cell.replicas() >= replicasMin;
  }

  /**
   * Returns what the cell's protocol and flush class guarantee in this event.
   *
   * <p>Without fsync, two things protect records from a power loss: the copies on other replicas,
   * and the ISR rule that a replica rejoins as a new one if it may have lost data. That rule does
   * not help a backend with the trait {@link Cell.Trait#ELECTS_LAST_LEADER} once the intact
   * replicas have crashed too.
   */
  public Promise promise(Cell cell) {
    if (this == UNCLEAN_ELECTION) {
      return Promise.LOST;
    }
    if (this == TRUNCATION) {
      return Promise.MAY_BE_LOST;
    }
    boolean othersKeep =
        this == FOLLOWER
            || this == LEADER
            // Without fsync, ACKER_LAST is safe only if min ISR is above 1. At min ISR 1, only the
            // last replica to fail may lead, and that replica has lost power.
            || ((this == ACKER_WITH_LAGGARDS || (this == ACKER_LAST && cell.minInSync() > 1))
                && Replication.of(cell) == Replication.IN_SYNC_SET
                && !cell.has(Cell.Trait.ELECTS_LAST_LEADER));
    return cell.flush() != Flush.NONE || othersKeep ? Promise.KEPT : Promise.MAY_BE_LOST;
  }
}
