package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.transport.FencedAcknowledgements.Fence;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

/** What a follower says of entries that it took in a term that may be over. */
final class FencedAcknowledgementsTest {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(1, 2));
  private static final long CALL = 7;

  @Test
  void shouldNotAcknowledgeEntriesToALeaderAgainstWhichItHasVoted() {
    // given a follower that took entries in term 1 and voted in term 2 before they were in its log
    Fence fence = fence(1, 2);

    // when
    AppendEntriesReplyProto sent = fence.fenced(reply(AppendResult.SUCCESS, 1));

    // then the old leader learns of the term, and of which of its messages this is the answer
    assertThat(sent.getResult()).isEqualTo(AppendResult.NOT_LEADER);
    assertThat(sent.getTerm()).isEqualTo(2);
    assertThat(sent.getServerReply().getSuccess()).isFalse();
    assertThat(sent.getServerReply().getCallId()).isEqualTo(CALL);
  }

  @Test
  void shouldLeaveEveryOtherReplyAsItIs() {
    AppendEntriesReplyProto success = reply(AppendResult.SUCCESS, 1);
    AppendEntriesReplyProto lacking = reply(AppendResult.INCONSISTENCY, 1);

    assertThat(fence(1, 1).fenced(success)).isSameAs(success);
    assertThat(fence(1, 0).fenced(success)).as("a replica that is gone").isSameAs(success);
    assertThat(fence(1, 2).fenced(lacking)).isSameAs(lacking);
  }

  @Test
  void shouldAcknowledgeEntriesThatBringTheNewsOfTheirTerm() {
    // given a follower that names the term which it was in when the entries came
    AppendEntriesReplyProto success = reply(AppendResult.SUCCESS, 1);

    assertThat(fence(2, 2).fenced(success)).isSameAs(success);
  }

  private static Fence fence(long leaderTerm, long currentTerm) {
    Fence fence = new Fence(group -> group.equals(GROUP) ? currentTerm : 0);
    fence.onRequest(AppendEntriesRequestProto.newBuilder().setLeaderTerm(leaderTerm).build());
    return fence;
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
