package io.rvi.isr.protocol.replica;

import io.rvi.api.NodeId;
import java.util.List;

/**
 * Why a replica keeps its partition offline.
 *
 * @param awaited the nodes whose logs could end the wait; may be empty
 */
public record Obstacle(Kind kind, List<NodeId> awaited) {
  public Obstacle {
    awaited = List.copyOf(awaited);
  }

  /** The reasons why a partition can be kept offline. */
  public enum Kind {
    /**
     * The elected replica has restarted, and no other replica has confirmed that its log is
     * complete (R21).
     */
    UNCONFIRMED_LOG,
    /**
     * The elected replica lacks the log prefix that, according to ZooKeeper, every electable
     * replica holds. No other replica has proven that it has the prefix (R23).
     */
    INCOMPLETE_LOG,
    /** ZooKeeper was restored from a backup, and not every node has reported its log (R24). */
    RESTORED_STATE,
    /**
     * This replica stored new records after ZooKeeper was restored, but before the restore was
     * detected (R24).
     */
    TWO_HISTORIES,
    /** The elected replica lacks records that the awaited nodes know to be committed (R26). */
    COMMITTED_ELSEWHERE
  }
}
