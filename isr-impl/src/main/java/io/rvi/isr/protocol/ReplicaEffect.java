package io.rvi.isr.protocol;

import io.rvi.api.NodeId;
import java.util.List;
import java.util.Map;

/**
 * An action that a replica asks its shell (the code that performs its I/O) to perform. After each
 * turn, which is one pass over the queued events, the shell executes the effects in three steps.
 * Each subtype corresponds to one step, and {@link Effects} defines their order.
 */
public sealed interface ReplicaEffect {
  /** Changes the replica's own storage. Executed first, in order. */
  sealed interface Persist extends ReplicaEffect {}

  /** Sends to another node or ZooKeeper. Executed after all {@link Persist} effects of the turn. */
  sealed interface Send extends ReplicaEffect {}

  /** Responds to a client or notifies the local node. Executed last. */
  sealed interface Acknowledge extends ReplicaEffect {}

  /**
   * Appends a batch to the log. The batch must reach the page cache before the next effect runs,
   * except that consecutive appends may be written together.
   *
   * @param baseOffset the log end before this batch
   * @param epoch the leader epoch to store with the batch
   */
  record Append(RecordBatch batch, long baseOffset, long epoch) implements Persist {}

  /**
   * Truncates the log so that it ends at {@code offset}. The truncation must be durable before the
   * next effect runs. The stored epoch starts must be truncated only after the log's truncation is
   * durable (R17).
   */
  record TruncateTo(long offset) implements Persist {}

  /**
   * Deletes the records below {@code offset}, a batch boundary. The deletion need not be durable.
   */
  record DeleteBefore(long offset) implements Persist {}

  /**
   * Deletes all records and restarts the log at another offset. The change must be durable before
   * the next effect runs. The log must remember the epoch of the record that precedes its new
   * start.
   *
   * @param position the offset of the next record, and the epoch of the record before it
   */
  record RestartAt(OffsetAndEpoch position) implements Persist {}

  /**
   * Persists and fsyncs the start offset of an epoch, which may have no batches yet. Also marks the
   * epoch as accepted, like {@link PersistAcceptedEpoch}. May run asynchronously, and completes
   * with {@code ReplicaEvent.EpochStartDurable}.
   */
  record PersistEpochStart(long epoch, long startOffset) implements Persist {}

  /**
   * Persists and fsyncs the epoch in which this replica follows. The stored value never decreases
   * and survives truncation. Emitted at most once per epoch. May run asynchronously, and completes
   * with {@code ReplicaEvent.AcceptedEpochDurable}.
   */
  record PersistAcceptedEpoch(long epoch) implements Persist {}

  /**
   * Fsyncs the log asynchronously, and completes with a {@code ReplicaEvent.Flushed} of the same
   * generation. With flush {@code group}, one fsync may serve all requests made before it starts,
   * and only the last of those requests needs a completion event. With flush {@code each}, every
   * request gets its own fsync.
   *
   * @param upTo the log end at the time of the request
   * @param generation increases with each truncation, so that an fsync started before a truncation
   *     does not mark records written after the truncation as durable
   */
  record Flush(long upTo, long generation) implements Persist {}

  /**
   * Stores the high watermark as a hint for the next startup. The write need not be durable, and
   * there is no completion event.
   *
   * @param highWatermark at most this replica's durable offset, unless flush is {@code none}
   */
  record CheckpointHighWatermark(long highWatermark) implements Persist {}

  /**
   * Sends a fetch to the leader, or a probe (see {@code FetchRequest.isProbe}) to another replica.
   * It may complete with {@code ReplicaEvent.FetchAnswered}, with {@code ReplicaEvent.FetchFailed},
   * or not at all.
   */
  record SendFetch(NodeId leader, FetchRequest request) implements Send {}

  /** Sends a durable-offset report to the leader. There is no response. */
  record SendDurableReport(NodeId leader, DurableReport report) implements Send {}

  /**
   * Responds to a follower's fetch. The shell reads whole batches from {@code head.fetchOffset()}
   * to {@code upToOffset} and sends them with {@code head}. The shell stops at {@code maxBytes},
   * but always sends the first batch, even if that batch is larger. If the shell stops early and
   * pipelined fetches may follow, it must deliver {@code ReplicaEvent.AnswerCutShort}.
   *
   * @param head the response without its records
   * @param upToOffset exclusive; equal to the fetch offset if there is nothing to read
   */
  record AnswerFetch(long requestId, FetchResponse head, long upToOffset, int maxBytes)
      implements Send {}

  /**
   * Replaces the partition's state in ZooKeeper if its version is {@code expectedVersion}. Always
   * completes eventually with {@code ReplicaEvent.ProposalAnswered}.
   *
   * @param proposed the new state, whose nonce identifies the proposal
   */
  record ProposeIsr(int expectedVersion, PartitionState proposed) implements Send {}

  /**
   * Calls ZooKeeper's {@code sync}, then reads the partition's state. Completes with {@code
   * StateRead}.
   */
  record ReadState() implements Send {}

  /**
   * Asks ZooKeeper whether the partition's state still has this version. The check must go through
   * the quorum, because a read may be stale. Always completes eventually with {@code
   * ReplicaEvent.StateConfirmed}.
   */
  record ConfirmState(int version) implements Send {}

  /**
   * Responds to a client's append.
   *
   * @param error {@code NONE} if the batch is committed
   * @param baseOffset the offset of the batch's first record, the high watermark for {@code
   *     UNKNOWN_PRODUCER}, or -1 on any other error
   * @param epoch the acknowledging leader's epoch, or -1 on error
   */
  record AnswerProduce(long requestId, ProduceError error, long baseOffset, long epoch)
      implements Acknowledge {}

  /**
   * Responds to a client's read. Unless there is an error, the shell sends up to {@code maxBytes}
   * of whole batches, starting with the one that contains {@code fromOffset}.
   *
   * @param highWatermark no record at or above this offset may be sent
   */
  record AnswerRead(
      long requestId, ReadError error, long fromOffset, long highWatermark, int maxBytes)
      implements Acknowledge {}

  /**
   * Reports a truncation while unclean elections are enabled. Truncated records below the high
   * watermark were committed and are now lost. Truncated records above the high watermark may have
   * been committed too. For example, a leader that was alone in the ISR may have committed its
   * whole log, but recovered an older high watermark after a crash.
   *
   * @param fromOffset the first truncated offset
   * @param toOffset the end (exclusive) of the records known to have been committed; {@code
   *     fromOffset} if there are none
   * @param cutToOffset the end (exclusive) of the truncated records
   */
  record CommittedRecordsLost(long fromOffset, long toOffset, long cutToOffset)
      implements Acknowledge {}

  /**
   * Deletes this replica because the partition was reassigned to other nodes. From now on, the
   * replica refuses requests and ignores all other events.
   *
   * <p>If the partition moves back, the new replica starts with an empty log and with {@code epoch}
   * as its accepted epoch. The new replica must not follow a leader of an earlier epoch. Such a
   * leader would see that the node has the same disk, and assume that the deleted records are still
   * there (R19).
   *
   * @param epoch the epoch of the state that excluded this node, or the accepted epoch if higher
   */
  record Removed(long epoch) implements Acknowledge {}

  /**
   * Reports that the replica has halted. Its files are left untouched for an operator to inspect.
   * The node must deregister, so that the controller moves the node's leaderships elsewhere.
   *
   * @param reason a one-line explanation
   */
  record Halted(String reason) implements Acknowledge {}

  /**
   * Reports the outcome after an elected replica has compared its log with the others (R21).
   *
   * @param ends the log end and last epoch of each replica that took part
   * @param leader the replica chosen to lead, normally the one with the most complete log
   * @param missed the replicas that did not take part. They are listed only if no other electable
   *     replica fetched in time, a probe is still unanswered, or the election may have been unclean
   */
  record LogsCompared(Map<NodeId, OffsetAndEpoch> ends, NodeId leader, List<NodeId> missed)
      implements Acknowledge {}
}
