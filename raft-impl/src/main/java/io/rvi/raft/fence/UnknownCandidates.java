package io.rvi.raft.fence;

import io.rvi.raft.storage.LogHistory;
import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Lets a replica vote for a candidate that it does not know, because the candidate joined the group
 * after the replica's last log entry.
 *
 * <p>Ratis rejects a candidate that is not in the voter's configuration, but Raft needs that vote:
 * the only up-to-date replica may be one that a lagging or rolled-back majority has never heard of.
 * This class therefore passes the request to Ratis as if the voter itself were the candidate. Ratis
 * checks the request as usual and stores a vote for the voter, which excludes every other candidate
 * in that term. This is done only for a term that is new to the voter. As a result, two unknown
 * candidates never share that vote, and the voter cannot campaign in that term afterwards.
 */
final class UnknownCandidates {
  private UnknownCandidates() {}

  /** Answers a vote request. Calls for one replica must not overlap, except for pre-votes. */
  static RequestVoteReplyProto vote(
      RaftServer server, RaftServer.Division replica, RequestVoteRequestProto request)
      throws IOException {
    if (!isUnknownAndAhead(replica, request)) {
      return server.requestVote(request);
    }
    ByteString candidate = request.getServerRequest().getRequestorId();
    RequestVoteRequestProto.Builder own = request.toBuilder();
    own.getServerRequestBuilder().setRequestorId(replica.getId().toByteString());
    RequestVoteReplyProto.Builder reply = server.requestVote(own.build()).toBuilder();
    reply.getServerReplyBuilder().setRequestorId(candidate);
    return reply.build();
  }

  /**
   * Whether the candidate is outside the replica's configuration and has a newer log. A removed
   * node is outside the configuration too, but its log is not newer, so it cannot raise the term.
   */
  private static boolean isUnknownAndAhead(
      RaftServer.Division replica, RequestVoteRequestProto request) {
    RaftConfiguration known = replica.getRaftConf();
    RaftPeerId candidate = RaftPeerId.valueOf(request.getServerRequest().getRequestorId());
    if (known.getPeer(candidate) != null || known.getPeer(replica.getId()) == null) {
      return false;
    }
    TermIndex last = LogHistory.last(replica);
    return (last == null || last.compareTo(TermIndex.valueOf(request.getCandidateLastEntry())) < 0)
        && (request.getPreVote()
            || request.getCandidateTerm() > replica.getInfo().getCurrentTerm());
  }
}
