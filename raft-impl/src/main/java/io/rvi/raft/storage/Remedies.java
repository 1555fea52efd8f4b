package io.rvi.raft.storage;

/** Advice that several of a node's error messages share. */
public final class Remedies {
  /**
   * The advice for damaged data. It tells the operator to check the partitions before emptying the
   * directory, because the same fault can hit every node, and emptying all nodes would destroy
   * every record.
   */
  public static final String RESTORE_OR_WIPE =
      "restore it from a backup; or check first that every partition of this node has a leader"
          + " and accepts writes without it, and only then empty the node's data directory to"
          + " replicate it again";

  public static final String LIMIT_THE_LOGS = "log.retention.bytes limits the size of each log";

  private Remedies() {}
}
