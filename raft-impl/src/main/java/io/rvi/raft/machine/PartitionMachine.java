package io.rvi.raft.machine;

import io.rvi.raft.ratis.ReplicaLog;
import io.rvi.raft.ratis.VoteFile;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.storage.SnapshotStore;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.raft.wire.EntryTooLargeException;
import io.rvi.raft.wire.Query;
import io.rvi.raft.wire.ReadReply;
import io.rvi.raft.wire.ReplicaStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;

/**
 * A partition's state machine, which assigns offsets to the records of applied batches.
 *
 * <p>The Raft log is its only store, so at startup Ratis replays all entries after the {@link
 * Snapshot}, if there is one. One thread at a time applies entries, while others run queries.
 *
 * <p>A query reports errors in its answer instead of failing, because {@code StateMachineException}
 * is the only failure that Ratis returns as a normal reply.
 */
public final class PartitionMachine extends BaseStateMachine {
  /** More than Ratis adds to a batch when it makes a log entry of it. */
  private static final int ENTRY_OVERHEAD_BYTES = 1 << 10;

  private final ReplicaHost host;
  private final RecordOrder records = new RecordOrder();
  private final RecordReader reader = new RecordReader(records.index());
  private final UnappliedRecords unapplied = new UnappliedRecords();
  private final FailedTransfers failedTransfers = new FailedTransfers();
  private final SnapshotStore snapshots = new SnapshotStore();
  private volatile int batchBytesMax = Integer.MAX_VALUE;
  private volatile LifeCycle.State state = LifeCycle.State.RUNNING;

  /**
   * Creates an empty partition.
   *
   * @param host the node that hosts this replica
   */
  public PartitionMachine(ReplicaHost host) {
    this.host = host;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    VoteFile.install(storage, failure -> host.logFailed(group, failure));
    ReplicaLog.installForPartition(server.getDivision(group), storage);
    batchBytesMax =
        RaftServerConfigKeys.Log.Appender.bufferByteLimit(server.getProperties()).getSizeInt()
            - ENTRY_OVERHEAD_BYTES;
    snapshots.init(storage);
    snapshots.latest().ifPresent(this::restore);
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return snapshots;
  }

  /**
   * Replaces the oldest segments with a snapshot, and has Ratis delete them. Blocks on the disk.
   *
   * @param expired the segments to delete, which must be closed and applied. At the time when they
   *     were chosen, the first segment must have been the one directly after the latest snapshot.
   */
  public void purge(List<SegmentFile> expired, RaftServer.Division replica) throws IOException {
    SnapshotBuilder builder = new SnapshotBuilder(snapshots.latest());
    if (isReplaced(expired)) {
      return;
    }
    try {
      for (SegmentFile segment : expired) {
        builder.add(segment);
      }
    } catch (IOException e) {
      if (isReplaced(expired)) {
        return;
      }
      if (e instanceof SnapshotBuilder.Damage) {
        var unused = host.readFailed(getGroupId(), e.toString());
        return;
      }
      throw e;
    }
    Snapshot snapshot = builder.build();
    if (!snapshot.last().equals(replica.getRaftLog().getTermIndex(snapshot.index()))) {
      // The files still hold a deposed leader's entries, because their truncation has not reached
      // the disk yet.
      return;
    }
    snapshots.advance(snapshot);
    records.index().startAt(snapshot.startOffset());
    // Ratis installs a snapshot under this lock. A purge raises the commit index to that of the
    // latest snapshot, which without the lock could be only half installed.
    synchronized (replica) {
      // If the purge leaves a file behind, the node deletes it at its next start.
      var unused = replica.getRaftLog().purge(snapshot.index());
    }
  }

  /** Whether a snapshot from the leader has arrived since the segments were chosen for deletion. */
  private boolean isReplaced(List<SegmentFile> expired) {
    return snapshots.index() >= expired.get(0).firstIndex();
  }

  /** Ratis calls this once it has accepted a leader's snapshot, and before it discards the log. */
  @Override
  public void pause() {
    try {
      snapshots.acceptReceived();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    state = LifeCycle.State.PAUSED;
  }

  /**
   * Restores the state from the new snapshot. Ratis calls this after {@link #pause}, on the thread
   * that applies entries.
   */
  @Override
  public void reinitialize() {
    restore(snapshots.latest().orElseThrow());
    state = LifeCycle.State.RUNNING;
  }

  @Override
  public LifeCycle.State getLifeCycleState() {
    return state;
  }

  private void restore(Snapshot snapshot) {
    records.restore(snapshot);
    setLastAppliedTermIndex(snapshot.last());
  }

  @Override
  public void close() {
    snapshots.close();
  }

  @Override
  public CompletableFuture<Void> truncate(long index) {
    return new AnnouncedTruncation(host, getGroupId(), index);
  }

  @Override
  public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
    TransactionContext transaction = super.startTransaction(request);
    int bytes = request.getMessage().getContent().size();
    if (bytes > batchBytesMax) {
      // Ratis would refuse the entry too, but its leader would then step down.
      return transaction.setException(
          new EntryTooLargeException(
              "a batch of %d bytes exceeds the %d that the nodes accept; raise their record.bytes.max or batchBytes to the client's"
                  .formatted(bytes, batchBytesMax)));
    }
    Optional<String> refusal = host.appendRefusal();
    // Never refuse an empty entry. A restarted follower asks for one, because Ratis notices that a
    // follower's log has become shorter only when it sends that follower an entry.
    return refusal.isPresent() && !request.getMessage().getContent().isEmpty()
        ? transaction.setException(new ResourceUnavailableException(refusal.get()))
        : EntryValidation.check(transaction, AppendRequest::parse);
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto entry = transaction.getLogEntry();
    ByteString content = entry.getStateMachineLogEntry().getLogData();
    Message answer =
        AppendRequest.find(content)
            .map(batch -> records.apply(batch, entry.getTerm(), entry.getIndex()))
            .map(reply -> Message.valueOf(reply.encode()))
            .orElse(Message.EMPTY);
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return CompletableFuture.completedFuture(answer);
  }

  @Override
  public CompletableFuture<Message> query(Message request) {
    Query query = Query.parse(request.getContent());
    GroupView view = new GroupView(getServer().join(), getGroupId());
    if (query instanceof Query.Linearizable linearizable) {
      return view.ifLeading(host, () -> answerConfirmed(view, linearizable.query()));
    }
    return answer(view, query);
  }

  /**
   * Answers a query once leadership has been confirmed. The confirmation arrives on a network
   * thread, which must not block. A status query may have to read the log, so the query runs on the
   * reader pool, like every read of records.
   */
  private CompletableFuture<Message> answerConfirmed(GroupView view, Query query) {
    try {
      return query instanceof Query.Read
          ? answer(view, query)
          : CompletableFuture.completedFuture(query)
              .thenComposeAsync(confirmed -> answer(view, confirmed), host.readers())
              .exceptionally(rejected -> Message.EMPTY);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
  }

  private CompletableFuture<Message> answer(GroupView view, Query query) {
    try {
      if (query instanceof Query.Read read) {
        return CompletableFuture.supplyAsync(() -> read(view, read), host.readers())
            .thenCompose(
                reply ->
                    reply
                        .map(found -> respond(view, found))
                        .orElseGet(() -> CompletableFuture.completedFuture(Message.EMPTY)));
      }
      if (query instanceof Query.HandOver handOver) {
        return view.handOver(handOver.target(), failedTransfers);
      }
      return CompletableFuture.completedFuture(Message.valueOf(status(view).encode()));
    } catch (IOException | RejectedExecutionException e) {
      return CompletableFuture.completedFuture(Message.EMPTY); // The replica is closing.
    }
  }

  /** Returns this replica's status. */
  ReplicaStatus status(GroupView view) throws IOException {
    return view.status(getLastAppliedTermIndex(), records.end(), unapplied);
  }

  private Optional<ReadReply> read(GroupView view, Query.Read read) {
    try {
      return Optional.of(reader.read(view.log(), read));
    } catch (IOException | RuntimeException e) {
      return Optional.empty();
    }
  }

  private CompletableFuture<Message> respond(GroupView view, ReadReply reply) {
    Message answer = Message.valueOf(reply.encode());
    return reply.verdict() == ReadReply.Verdict.FAILED
        ? host.readFailed(getGroupId(), reply.complaint())
            .thenApply(tried -> ifStillLeading(view, answer))
        : CompletableFuture.completedFuture(answer);
  }

  /**
   * Returns the failure if this replica still leads, and otherwise an empty answer. An empty answer
   * makes the client retry at the next leader, whose log may be intact.
   */
  private static Message ifStillLeading(GroupView view, Message failure) {
    try {
      return view.leads() ? failure : Message.EMPTY;
    } catch (IOException closing) {
      return Message.EMPTY;
    }
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    host.logFailed(getGroupId(), cause);
  }
}
