package io.rvi.raft.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.Fakes;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

/** Tests a follower's reply to entries that it accepted in a term that may have ended. */
final class FencedAcknowledgementsTest {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 2));
  private static final long CALL = 7;

  @Test
  void shouldNotAcknowledgeEntriesToALeaderAgainstWhichItHasVoted() {
    // given a follower that accepted entries in term 1 and voted in term 2 before they were in its
    // log

    // when
    AppendEntriesReplyProto sent = check(1, 2, reply(AppendResult.SUCCESS, 1));

    // then the reply tells the old leader the new term, and identifies the request that it answers
    assertThat(sent.getResult()).isEqualTo(AppendResult.NOT_LEADER);
    assertThat(sent.getTerm()).isEqualTo(2);
    assertThat(sent.getServerReply().getSuccess()).isFalse();
    assertThat(sent.getServerReply().getCallId()).isEqualTo(CALL);
  }

  @Test
  void shouldLeaveEveryOtherReplyAsItIs() {
    AppendEntriesReplyProto success = reply(AppendResult.SUCCESS, 1);
    AppendEntriesReplyProto lacking = reply(AppendResult.INCONSISTENCY, 1);

    assertThat(check(1, 1, success)).isSameAs(success);
    assertThat(check(1, 2, lacking)).isSameAs(lacking);
  }

  @Test
  void shouldAcknowledgeEntriesThatBringTheNewsOfTheirTerm() {
    // given a follower that replies with the term that it was in when the entries arrived
    AppendEntriesReplyProto success = reply(AppendResult.SUCCESS, 1);

    assertThat(check(2, 2, success)).isSameAs(success);
  }

  private static AppendEntriesReplyProto check(
      long leaderTerm, long currentTerm, AppendEntriesReplyProto reply) {
    DivisionInfo info = Fakes.answering(DivisionInfo.class, Map.of("getCurrentTerm", currentTerm));
    return FencedAcknowledgements.check(
        Fakes.answering(RaftServer.Division.class, Map.of("getInfo", info)), leaderTerm, reply);
  }

  private static AppendEntriesReplyProto reply(AppendResult result, long term) {
    return AppendEntriesReplyProto.newBuilder()
        .setServerReply(
            RaftRpcReplyProto.newBuilder()
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP).build())
                .setCallId(CALL)
                .setSuccess(result == AppendResult.SUCCESS))
        .setResult(result)
        .setTerm(term)
        .build();
  }
}
