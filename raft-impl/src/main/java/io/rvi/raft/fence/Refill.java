package io.rvi.raft.fence;

import io.rvi.raft.storage.LogHistory;
import io.rvi.raft.storage.RefillMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;

/**
 * Keeps a joining replica out of all quorums during its <i>refill</i>, that is, until it has copied
 * the entries that were committed before it joined.
 *
 * <p>If the replica's node was a voter before, a prefix of the log can end in a configuration that
 * still lists the node as a voter. Under that configuration the replica could elect a stale leader,
 * or itself. So during the refill the replica acknowledges nothing, does not vote and runs no
 * election timer. Because it has made no promises, a restart can safely discard the partial log.
 * Thread-safe.
 */
final class Refill {
  private volatile boolean active;
  private long leaderTerm;
  private long requiredIndex;

  boolean isActive() {
    return active;
  }

  CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer.Division replica, AppendFence fence, AppendEntriesRequestProto request)
      throws IOException {
    beginIfJoining(replica);
    if (!active) {
      return fence.append(replica, request);
    }
    long required = requiredIndex(request);
    return fence
        .append(replica, request.toBuilder().setInitializing(true).build())
        .thenApply(reply -> acknowledge(replica, reply, required));
  }

  /**
   * Starts the refill if the replica is joining with an empty log. Must be called before any entry
   * or snapshot is delivered.
   */
  void beginIfJoining(RaftServer.Division replica) throws IOException {
    if (replica.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
      beginIfEmpty(replica);
    }
  }

  private synchronized void beginIfEmpty(RaftServer.Division replica) throws IOException {
    if (!active
        && replica.getRaftConf().getPeer(replica.getId()) == null
        && LogHistory.last(replica) == null) {
      marker(replica).create();
      active = true;
    }
  }

  /**
   * Returns the index that the replica must reach to end the refill. The index is fixed once per
   * leader, so that the refill ends even while the log keeps growing.
   */
  private synchronized long requiredIndex(AppendEntriesRequestProto request) {
    if (request.getLeaderTerm() > leaderTerm) {
      leaderTerm = request.getLeaderTerm();
      // Use the leader's commit index, which is the first commit info. getLeaderCommit() is not
      // suitable, because it is clamped to the end of the batch.
      requiredIndex =
          request.getCommitInfosCount() == 0 ? 0 : request.getCommitInfos(0).getCommitIndex();
    }
    return Math.max(0, requiredIndex);
  }

  private synchronized AppendEntriesReplyProto acknowledge(
      RaftServer.Division replica, AppendEntriesReplyProto reply, long required) {
    if (!active || reply.getResult() != AppendResult.SUCCESS) {
      return reply;
    }
    if (reply.getMatchIndex() < required || !replica.getInfo().isAlive()) {
      return reply.toBuilder().setMatchIndex(RaftLog.INVALID_LOG_INDEX).build();
    }
    try {
      marker(replica).delete();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    active = false;
    return reply;
  }

  private static RefillMarker marker(RaftServer.Division replica) {
    return new RefillMarker(replica.getRaftStorage().getStorageDir().getRoot().toPath());
  }
}
