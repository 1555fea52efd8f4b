package io.rvi.api;

/** Why an operation failed, in terms that mean the same on every backend. */
public enum ErrorCode {
  /** An argument, such as a name, count or size, is invalid. */
  INVALID_ARGUMENT,
  /** The record exceeds the cluster's {@code record.bytes.max} or the client's pending bytes. */
  RECORD_TOO_LARGE,
  /** The offset lies outside the readable range, from the first offset to the high watermark. */
  OFFSET_OUT_OF_RANGE,
  /** The topic does not exist. */
  UNKNOWN_TOPIC,
  /** The topic has no partition with this number. */
  UNKNOWN_PARTITION,
  /** The topic already exists with a different partition or replica count. */
  TOPIC_EXISTS,
  /**
   * The client, log or consumer was closed before the operation completed, or must be closed
   * because its cluster was restored from a backup.
   */
  CLOSED,
  /** The operation missed its deadline, and no more specific cause is known. */
  DEADLINE_EXCEEDED,
  /** No leader, or no quorum to elect one, was found before the deadline. */
  NO_LEADER,
  /** The partition has fewer in-sync replicas than {@code min.insync.replicas}. */
  NOT_ENOUGH_REPLICAS,
  /** Leadership moved, or the connection to the leader broke, while the operation was in flight. */
  LEADER_CHANGED,
  /** The client has reached its limit on pending operations. */
  OVERLOADED,
  /**
   * A replica's disk failed, is full or is damaged, or its heap has no room to index more log
   * entries.
   */
  STORAGE,
  /** The backend does not have this capability. */
  UNSUPPORTED,
  /** A bug in the backend; the message says what to report. */
  INTERNAL
}
