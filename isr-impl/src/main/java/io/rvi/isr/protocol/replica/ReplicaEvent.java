package io.rvi.isr.protocol.replica;

import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.isr.protocol.DurableReport;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.RecordBatch;
import io.rvi.isr.protocol.ReplicaConfig;
import io.rvi.isr.protocol.ReplicaEffect;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import java.util.List;
import java.util.Objects;

/**
 * An input to a replica's state machine. The shell (the code that delivers the events) assigns
 * request ids, which must be unique among the replica's pending requests. The replica emits exactly
 * one response effect for each request, carrying that request's id (G18).
 */
public sealed interface ReplicaEvent {
  /** Metadata for the partition has arrived. */
  record MetadataReceived(Metadata metadata) implements ReplicaEvent {}

  /**
   * The node has registered in ZooKeeper, possibly not for the first time.
   *
   * @param self this node, with its storage id and new incarnation
   */
  record Registered(Member self) implements ReplicaEvent {}

  /**
   * The ZooKeeper session has connected, or has been suspended or lost. A leader proposes no ISR
   * changes while disconnected, but safety does not depend on this event.
   */
  record SessionChanged(boolean connected) implements ReplicaEvent {}

  /**
   * A client's append. The response is a {@link ReplicaEffect.AnswerProduce}.
   *
   * @param batch a batch that has no offset or epoch yet
   * @param offsetMin the lowest offset at which any attempt can have stored the batch
   * @param deadlineMs when to stop waiting for the commit, on the same clock as {@code nowMs}
   */
  record Produce(long requestId, RecordBatch batch, long offsetMin, long deadlineMs)
      implements ReplicaEvent {}

  /**
   * A follower's fetch. The response is a {@link ReplicaEffect.AnswerFetch}, which may be delayed.
   */
  record FetchReceived(long requestId, FetchRequest request) implements ReplicaEvent {}

  /** A follower's report of its durable offset. There is no response. */
  record DurableReported(DurableReport report) implements ReplicaEvent {}

  /**
   * A client's request for records, or for the high watermark only. The response is a {@link
   * ReplicaEffect.AnswerRead}.
   *
   * @param fromOffset the first offset to read, or {@link #HIGH_WATERMARK_ONLY}
   * @param maxBytes the size limit of the response, which is passed through to the shell
   * @param waitUntilMs the time until which a read at the high watermark waits for new records; not
   *     later than {@code deadlineMs}
   * @param deadlineMs when the read fails if it still cannot be served
   */
  record Read(
      long requestId,
      long fromOffset,
      int maxBytes,
      long waitUntilMs,
      long deadlineMs,
      Consistency consistency)
      implements ReplicaEvent {
    /** The offset of a read that requests no records. */
    public static final long HIGH_WATERMARK_ONLY = -1;

    public Read {
      Objects.requireNonNull(consistency, "consistency");
    }
  }

  /** The leader responded to this replica's fetch. */
  record FetchAnswered(FetchResponse response) implements ReplicaEvent {}

  /**
   * A {@link ReplicaEffect.AnswerFetch} hit its size limit before it had included all records.
   *
   * @param endOffset the offset after the last record that was sent
   */
  record AnswerCutShort(long requestId, long endOffset) implements ReplicaEvent {}

  /**
   * The shell is still waiting for the response to a fetch, and will later deliver {@link
   * FetchAnswered} or {@link FetchFailed}. This event restarts the fetch timeout, because only the
   * shell can tell a response that is still arriving from a lost one.
   */
  record FetchPending() implements ReplicaEvent {}

  /**
   * This replica's fetch will get no usable response.
   *
   * @param responded whether the leader did respond, with a refusal or with damaged bytes
   */
  record FetchFailed(long correlationId, boolean responded) implements ReplicaEvent {
    /** Creates the event for a fetch that failed because the connection broke or did not exist. */
    public FetchFailed(long correlationId) {
      this(correlationId, false);
    }
  }

  /** The outcome of the {@link ReplicaEffect.ProposeIsr} with the given nonce. */
  record ProposalAnswered(Nonce nonce, WriteOutcome outcome) implements ReplicaEvent {}

  /** The result of {@link ReplicaEffect.ReadState}, which may be stale. */
  record StateRead(VersionedState current) implements ReplicaEvent {}

  /**
   * The node has read the partition's state from ZooKeeper, without a request from the replica.
   * This event tells a replica that its partition was reassigned to other nodes, even if the node
   * was down during the reassignment. It also lets the replica detect that ZooKeeper was restored
   * from a backup (R24).
   *
   * @param state the state that was read, which may be stale
   * @param created the partition's replicas when its topic was created
   * @param nodes all nodes of the cluster; empty if unknown
   */
  record StateSeen(VersionedState state, List<NodeId> created, List<NodeId> nodes)
      implements ReplicaEvent {
    public StateSeen {
      created = List.copyOf(created);
      nodes = List.copyOf(nodes);
    }

    /**
     * Creates an event without the lists of replicas and nodes. Such an event cannot start the
     * recovery from a restored ZooKeeper.
     */
    public StateSeen(VersionedState state) {
      this(state, List.of(), List.of());
    }
  }

  /**
   * The result of {@link ReplicaEffect.ConfirmState}.
   *
   * @param confirmed true if {@code version} was still the stored version at some point after the
   *     request; false if it was not, or if the response was lost
   */
  record StateConfirmed(int version, boolean confirmed) implements ReplicaEvent {}

  /**
   * An fsync requested by {@link ReplicaEffect.Flush} has completed.
   *
   * @param upTo the log end that was captured before the fsync began
   * @param generation copied from the effect
   */
  record Flushed(long upTo, long generation) implements ReplicaEvent {}

  /** The {@link ReplicaEffect.PersistEpochStart} for this epoch has completed. */
  record EpochStartDurable(long epoch) implements ReplicaEvent {}

  /** The {@link ReplicaEffect.PersistAcceptedEpoch} for this epoch has completed. */
  record AcceptedEpochDurable(long epoch) implements ReplicaEvent {}

  /**
   * A write or fsync failed, or the log was found to be corrupt. The replica halts permanently
   * (R16).
   *
   * @param reason names the file and the error
   */
  record IoFailed(String reason) implements ReplicaEvent {}

  /**
   * Retention allows the oldest records to be deleted. The replica ignores the event unless it
   * knows that all of those records are committed.
   *
   * @param before proposed new start of the log: a batch boundary, at most the durable offset
   */
  record RecordsExpired(long before) implements ReplicaEvent {}

  /** A timer event, delivered at least every {@link ReplicaConfig#tickMs()}. */
  record Tick() implements ReplicaEvent {}

  /**
   * The node has begun a controlled shutdown. A follower asks its leader to remove it from the ISR
   * and stops fetching. A leader keeps serving until the controller has moved leadership.
   */
  record ShutdownStarted() implements ReplicaEvent {}

  /**
   * The log may be an outdated copy (R21), because it was found on disk at startup or was created
   * for a partition that is not {@linkplain Metadata#isNewTo new}. The shell delivers this event
   * before any metadata.
   */
  record Restarted() implements ReplicaEvent {}
}
