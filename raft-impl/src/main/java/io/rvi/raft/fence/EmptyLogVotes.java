package io.rvi.raft.fence;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;

/**
 * Makes a candidate count the vote of a replica whose log is empty, as Raft does.
 *
 * <p>A Ratis candidate that has commits ignores such a vote (RATIS-1995), because it cannot tell a
 * replica that lost its log from one that has not received anything yet. If the leader of a group
 * of three failed while one follower's log was still empty, the group could not elect a leader
 * until the failed node returned. In this backend a wiped replica is never a voter, so Ratis's rule
 * is unnecessary. A replica with an empty log therefore omits the last entry from its reply. The
 * candidate treats that as a reply from an older Ratis version, and counts the vote.
 */
final class EmptyLogVotes {
  private EmptyLogVotes() {}

  static RequestVoteReplyProto counted(RequestVoteReplyProto reply) {
    return reply.getLastEntry().getTerm() > 0 ? reply : reply.toBuilder().clearLastEntry().build();
  }
}
