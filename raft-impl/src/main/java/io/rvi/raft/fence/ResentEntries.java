package io.rvi.raft.fence;

import io.rvi.raft.ratis.Handoffs;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Keeps a resent batch from rolling back a follower's set of voters.
 *
 * <p>Ratis 3.3.0 forgets every configuration from the first index of a batch onwards, and then adds
 * those in the batch. If the log already has the whole batch, nothing is truncated, so a later
 * configuration stays in the log but no longer applies. The follower could then be elected by
 * former voters. This class therefore replaces such a batch with a heartbeat that verifies the
 * batch's last entry.
 */
final class ResentEntries {
  private ResentEntries() {}

  /** Delivers a request with entries. If they overlap the log, no other append may be in flight. */
  static CompletableFuture<AppendEntriesReplyProto> deliver(
      RaftServer.Division replica, AppendEntriesRequestProto request) throws IOException {
    LogEntryProto last = request.getEntries(request.getEntriesCount() - 1);
    if (replica.getRaftConf().getLogEntryIndex() <= last.getIndex()
        || !replica.getRaftLog().contains(TermIndex.valueOf(last))) {
      return Handoffs.deliver(replica, request);
    }
    return Handoffs.deliver(
            replica,
            request.toBuilder()
                .clearEntries()
                .setPreviousLog(TermIndex.valueOf(last).toProto())
                .build())
        .thenApply(reply -> asReplyToBatch(reply, last.getIndex()));
  }

  private static AppendEntriesReplyProto asReplyToBatch(
      AppendEntriesReplyProto reply, long lastIndex) {
    AppendEntriesReplyProto.Builder result = reply.toBuilder().setIsHearbeat(false);
    if (reply.getResult() == AppendResult.SUCCESS) {
      result.setMatchIndex(lastIndex).setNextIndex(lastIndex + 1);
    }
    return result.build();
  }
}
