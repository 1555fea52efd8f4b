package io.rvi.raft.transport.internal;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;

/**
 * Makes a candidate count the vote of a replica whose log is empty, as Raft does.
 *
 * <p>A Ratis candidate that has commits ignores such a vote (RATIS-1995), because it cannot tell a
 * replica that lost its log from one that has not received anything yet. A group of three whose
 * leader fails before it has filled the last new replica would then wait for that leader's node. In
 * this backend a wiped replica is never a voter, so Ratis's rule is unnecessary. A replica with an
 * empty log therefore omits the last entry from its reply. The candidate treats that as a reply
 * from an older Ratis version, and counts the vote.
 */
final class EmptyLogVotes {
  private EmptyLogVotes() {}

  static RequestVoteReplyProto counted(RequestVoteReplyProto reply) {
    return reply.getLastEntry().getTerm() > 0 ? reply : reply.toBuilder().clearLastEntry().build();
  }
}
