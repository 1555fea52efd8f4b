package io.rvi.raft.fence;

import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.RaftServer;

/**
 * Keeps a follower from acknowledging entries to a leader after it has voted in a later term.
 *
 * <p>{@link AppendFence} keeps messages from raising the term during an append. This check covers
 * the two cases that the fence misses. One is a reply to a heartbeat. The other is a candidate that
 * raises its own term just as entries arrive, because Ratis 3.3.0 raises that term without taking
 * the replica's lock.
 *
 * <p>The check uses the request's term and not the reply's term, because a follower that learns of
 * a new term from the entries still replies with the previous term.
 */
final class FencedAcknowledgements {
  private FencedAcknowledgements() {}

  static AppendEntriesReplyProto check(
      RaftServer.Division replica, long leaderTerm, AppendEntriesReplyProto reply) {
    if (reply.getResult() != AppendResult.SUCCESS) {
      return reply;
    }
    long term;
    synchronized (replica) { // Ratis holds this lock while it decides on a vote.
      term = replica.getInfo().getCurrentTerm();
    }
    return term <= leaderTerm
        ? reply
        : reply.toBuilder()
            .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
            .setResult(AppendResult.NOT_LEADER)
            .setTerm(term)
            .build();
  }
}
