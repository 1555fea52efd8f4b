package io.rvi.raft.transport;

import io.rvi.raft.fence.SnapshotMessages;
import io.rvi.raft.storage.Snapshot;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Builds one appender's messages. They are the same as Ratis's messages, except that most of them
 * omit the followers' addresses and commit indexes, which would otherwise make up most of a
 * message's fields. Not thread-safe.
 */
final class AppendMessages {
  /**
   * How often a message includes the commit indexes of all replicas. A damaged replica needs them
   * to tell whether it can be replaced.
   */
  private static final long ALL_COMMITS_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private final RaftServer.Division leader;
  private final RaftRpcRequestProto header;
  private final RaftPeerProto self;

  /** The leader's term. An appender is created within that term, and never sends in a later one. */
  private final long term;

  private long allCommitsDueNanos = System.nanoTime();

  AppendMessages(RaftServer.Division leader, RaftPeerId follower) {
    this.leader = leader;
    this.header =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(leader.getId().toByteString())
            .setReplyId(follower.toByteString())
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(leader.getMemberId().getGroupId()))
            .build();
    this.self = RaftPeerProto.newBuilder().setId(leader.getId().toByteString()).build();
    this.term = leader.getInfo().getCurrentTerm();
  }

  /**
   * Builds a message from entries that were read from the log before this call.
   *
   * @param announced the commit index to announce to the follower. The index must have been read
   *     before this call.
   * @throws IllegalStateException if the term has ended. A later leader may then have replaced the
   *     entries or raised the commit index.
   */
  AppendEntriesRequestProto build(
      long callId,
      @Nullable TermIndex previous,
      List<LogEntryProto> entries,
      long announced,
      boolean joining) {
    Collection<CommitInfoProto> commits = commits();
    if (leader.getInfo().getCurrentTerm() != term) {
      throw new IllegalStateException(leader.getMemberId() + " no longer leads in term " + term);
    }
    long verified =
        (previous == null ? RaftLog.INVALID_LOG_INDEX : previous.getIndex()) + entries.size();
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header.toBuilder().setCallId(callId))
            .setLeaderTerm(term)
            .setLeaderCommit(Math.min(announced, verified))
            .setInitializing(joining)
            .addAllEntries(entries)
            .addAllCommitInfos(commits);
    return (previous == null ? request : request.setPreviousLog(previous.toProto())).build();
  }

  /**
   * Builds a message that carries a snapshot. A snapshot holds only committed state, so the message
   * is valid even after the term has ended.
   */
  InstallSnapshotRequestProto build(Snapshot snapshot) {
    return SnapshotMessages.request(
        leader, term, RaftPeerId.valueOf(header.getReplyId()), snapshot);
  }

  /**
   * Returns the commit indexes for the next message. The leader's own index always comes first,
   * because a replica that is making its first copy of the log reads the index from that position
   * (see {@code Refill}).
   */
  private Collection<CommitInfoProto> commits() {
    long now = System.nanoTime();
    if (now - allCommitsDueNanos >= 0) {
      allCommitsDueNanos = now + ALL_COMMITS_INTERVAL_NANOS;
      return leader.getCommitInfos();
    }
    long committed = leader.getRaftLog().getLastCommittedIndex();
    return List.of(CommitInfoProto.newBuilder().setServer(self).setCommitIndex(committed).build());
  }
}
