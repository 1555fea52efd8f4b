package io.rvi.api;

/** How fresh a read is. Both levels return committed records only. */
public enum Consistency {
  /**
   * Reads from the replica that believes it is the leader. The result may be stale, because a
   * deposed leader keeps serving until it learns of its successor, but every record returned is
   * committed.
   */
  COMMITTED,

  /**
   * Like {@link #COMMITTED}, but the returned high watermark also covers every append acknowledged
   * before the read was sent (Raft: read index). A leader that cannot confirm its leadership does
   * not serve the read.
   */
  LINEARIZABLE
}
