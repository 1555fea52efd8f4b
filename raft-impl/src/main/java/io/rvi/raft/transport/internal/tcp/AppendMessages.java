package io.rvi.raft.transport.internal.tcp;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;

/**
 * Builds one appender's messages. They equal Ratis's, except that they omit the addresses and
 * commit indexes of the followers, which would be most of a message's fields.
 */
final class AppendMessages {
  private final RaftServer.Division leader;
  private final RaftRpcRequestProto header;
  private final RaftPeerProto self;

  /** Appenders are created within their leader's term, and never send in a later one. */
  private final long term;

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
   * @param announced the commit index that the follower is told, as of some time before this call
   * @throws IllegalStateException if the term has ended. A later leader may then have replaced the
   *     entries or raised the commit index.
   */
  AppendEntriesRequestProto build(
      long callId, @Nullable TermIndex previous, List<LogEntryProto> entries, long announced, boolean joining) {
    long committed = leader.getRaftLog().getLastCommittedIndex();
    if (leader.getInfo().getCurrentTerm() != term) {
      throw new IllegalStateException(leader.getMemberId() + " no longer leads in term " + term);
    }
    long verified = (previous == null ? RaftLog.INVALID_LOG_INDEX : previous.getIndex()) + entries.size();
    AppendEntriesRequestProto.Builder request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(header.toBuilder().setCallId(callId))
            .setLeaderTerm(term)
            .setLeaderCommit(Math.min(announced, verified))
            .setInitializing(joining)
            .addAllEntries(entries)
            // A replica that is being refilled needs the leader's whole commit index.
            .addCommitInfos(CommitInfoProto.newBuilder().setServer(self).setCommitIndex(committed));
    return (previous == null ? request : request.setPreviousLog(previous.toProto())).build();
  }
}
