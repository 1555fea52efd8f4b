package io.rvi.raft.node;

/** Advice that several of a node's error messages share. */
final class Remedies {
  /**
   * The advice for damaged data. It tells the operator to check the partitions before emptying the
   * directory, because the same fault can hit every node, and emptying all nodes would destroy
   * every record.
   */
  static final String RESTORE_OR_WIPE =
      "restore it from a backup; or check first that every partition of this node has a leader"
          + " and accepts writes without it, and only then empty the node's data directory to"
          + " replicate it again";

  static final String LIMIT_THE_LOGS = "log.retention.bytes limits the size of each log";

  private Remedies() {}
}
