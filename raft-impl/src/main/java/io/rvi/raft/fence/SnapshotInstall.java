package io.rvi.raft.fence;

import io.rvi.raft.ratis.DiscardedEntries;
import io.rvi.raft.storage.LogHistory;
import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.storage.SnapshotStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;

/**
 * The delivery of one snapshot to a follower.
 *
 * <p>Ratis 3.3.0 expects a snapshot to supersede the follower's whole log: it drops queued writes,
 * moves its log writer to the snapshot's end, and adopts the leader's newest voters. This backend's
 * snapshots cover only a deleted prefix, so the follower's log can be longer. This class therefore
 * passes the snapshot to Ratis only if the replica needs it. It first truncates any conflicting
 * entries, and it supplies the voters as of the snapshot's last entry.
 */
final class SnapshotInstall {
  private final RaftServer.Division replica;
  private final InstallSnapshotRequestProto request;
  private final Snapshot snapshot;
  private final TimeDuration timeout;

  SnapshotInstall(
      RaftServer.Division replica, InstallSnapshotRequestProto request, long timeoutNanos)
      throws IOException {
    this.replica = replica;
    this.request = request;
    this.snapshot = SnapshotMessages.snapshot(request);
    this.timeout = TimeDuration.valueOf(timeoutNanos, TimeUnit.NANOSECONDS);
  }

  /**
   * Installs the snapshot if the replica needs it, and returns the reply for the leader. The caller
   * must hold the fence, so that no append or vote is in flight.
   */
  InstallSnapshotReplyProto run(ReplicaChecks checks, AppendFence fence) throws IOException {
    Optional<TermIndex> conflict = firstConflict();
    AppendEntriesRequestProto heartbeat = heartbeatAfter(conflict.orElse(snapshot.last()));
    checks.admit(replica, heartbeat);
    AppendEntriesReplyProto answer = await(fence.append(replica, heartbeat), "a heartbeat");
    if (answer.getResult() == AppendResult.NOT_LEADER) {
      return reply(InstallSnapshotResult.NOT_LEADER);
    }

    RaftLog log = replica.getRaftLog();
    if (conflict.isPresent()) {
      if (conflict.get().getIndex() <= log.getLastCommittedIndex()) {
        throw new IOException("the leader's snapshot contradicts a committed entry");
      }
      truncate(log, conflict.get().getIndex());
    }
    if (log.getNextIndex() > snapshot.index()) {
      return reply(InstallSnapshotResult.ALREADY_INSTALLED);
    }
    if (log.getFlushIndex() != log.getNextIndex() - 1
        || replica.getInfo().getLastAppliedIndex() < log.getLastCommittedIndex()) {
      throw new IOException("earlier entries are still being written or applied");
    }
    return install();
  }

  private void truncate(RaftLog log, long from) throws IOException {
    // It is safe to read all truncated entries into memory. They are not committed, so the limit on
    // pending appends bounds their number.
    List<LogEntryProto> entries = new ArrayList<>();
    for (long index = log.getNextIndex() - 1; index >= from; index--) {
      entries.add(log.get(index));
    }
    CompletableFuture<Long> truncation = log.truncate(from);
    DiscardedEntries.truncated(replica, entries);
    var unused = await(truncation, "a truncation");
  }

  private InstallSnapshotReplyProto install() throws IOException {
    SnapshotStore.of(replica).receive(snapshot);
    try {
      // Pass no file to Ratis. The state machine stores the snapshot itself when Ratis pauses the
      // state machine.
      return replica
          .getRaftServer()
          .installSnapshot(
              request.toBuilder()
                  .setLastRaftConfigurationLogEntryProto(snapshot.configuration())
                  .setSnapshotChunk(
                      SnapshotChunkProto.newBuilder()
                          .setTermIndex(snapshot.last().toProto())
                          .setDone(true))
                  .build());
    } catch (IOException | RuntimeException e) {
      if (replica.getInfo().isAlive()) {
        // The snapshot may already be stored although the log has not been discarded. Fail the log,
        // so that a restart completes the installation.
        replica.getStateMachine().event().notifyLogFailed(e, null);
      }
      throw IOUtils.asIOException(e);
    }
  }

  /** The leader's entry at the first index where the two histories are known to differ. */
  private Optional<TermIndex> firstConflict() {
    long end = Math.min(snapshot.index() + 1, replica.getRaftLog().getNextIndex());
    // A binary search works, because two logs that differ at some index also differ at all later
    // indexes.
    long low = 0;
    long high = end;
    while (low < high) {
      long middle = (low + high) >>> 1;
      TermIndex own = LogHistory.entryAt(replica, middle);
      TermIndex leaders = snapshot.entryAt(middle);
      if (own != null && leaders != null && !own.equals(leaders)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low < end ? Optional.ofNullable(snapshot.entryAt(low)) : Optional.empty();
  }

  /**
   * Builds a heartbeat that makes Ratis check and store the leader's term. It commits nothing and
   * does not start the election timer.
   */
  private AppendEntriesRequestProto heartbeatAfter(TermIndex previous) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(request.getServerRequest())
        .setLeaderTerm(request.getLeaderTerm())
        .setPreviousLog(previous.toProto())
        .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
        .setInitializing(true)
        .build();
  }

  private InstallSnapshotReplyProto reply(InstallSnapshotResult result) {
    return InstallSnapshotReplyProto.newBuilder()
        .setTerm(replica.getInfo().getCurrentTerm())
        .setResult(result)
        .build();
  }

  private <T> T await(CompletableFuture<T> step, String name) throws IOException {
    return IOUtils.getFromFuture(step, () -> name, timeout);
  }
}
