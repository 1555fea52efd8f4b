package io.rvi.bench.experiment;

import io.rvi.api.Flush;
import java.util.Locale;

/** A failure that hits replicas after they have acknowledged records. */
public enum DurabilityEvent {
  /** One follower loses power while all replicas are caught up. */
  FOLLOWER(2),
  /** The leader loses power while all replicas are caught up. */
  LEADER(2),
  /**
   * A majority (or min ISR, if larger) that includes the leader acknowledges records, and then
   * loses power at once. The other replicas are down, and have left any in-sync set.
   */
  ACK_SET(2),
  /** All replicas are caught up, and lose power at once. */
  ALL(1),
  /**
   * Like {@link #ACK_SET}, but one follower of the majority loses power, and then the others crash.
   * That follower restarts together with the replicas that were down, and the rest restart later.
   */
  ACKER_WITH_LAGGARDS(3),
  /** All others are down while the leader alone acknowledges; then it loses power. */
  LAST_STANDING(2),
  /**
   * The leader acknowledges alone and then crashes. The others restart without it, and {@code
   * unclean.leader.election.enable} lets one of them lead.
   */
  UNCLEAN_ELECTION(2),
  /** All replicas crash at once, and each truncates its log to its high watermark on restart. */
  TRUNCATION(2),
  /** Like {@link #ACKER_WITH_LAGGARDS}, but the others crash before the follower loses power. */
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

  /** Whether a node loses power, which needs volumes that can discard unsynced data. */
  public boolean takesPower() {
    return this != UNCLEAN_ELECTION && this != TRUNCATION;
  }

  /**
   * Whether this event is meaningful for a cell. Only an in-sync set lets a leader acknowledge
   * alone. Unsafe settings that do not involve disks are tested only without fsync, and only on
   * nodes that rvi implements.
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
   * The guarantee of a cell's protocol and flush class. Without fsync, records survive a power loss
   * only through other replicas' copies, and through ISR's rule that a replica that may have lost
   * data rejoins as a new one. Once the intact replicas have crashed too, that rule does not help a
   * backend with the trait {@link Cell.Trait#ELECTS_LAST_LEADER}.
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
            // At min ISR 1, the last replica to fail is the only one that may lead.
            || ((this == ACKER_WITH_LAGGARDS || (this == ACKER_LAST && cell.minInSync() > 1))
                && Replication.of(cell) == Replication.IN_SYNC_SET
                && !cell.has(Cell.Trait.ELECTS_LAST_LEADER));
    return cell.flush() != Flush.NONE || othersKeep ? Promise.KEPT : Promise.MAY_BE_LOST;
  }
}
