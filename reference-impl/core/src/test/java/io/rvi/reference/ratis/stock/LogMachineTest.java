package io.rvi.reference.ratis.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.ErrorCode;
import java.util.Collections;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the state machine handles entries that Ratis's retry cache has let through. */
final class LogMachineTest {
  private final LogMachine machine = new LogMachine();
  private long index;

  @BeforeEach
  void createTopic() {
    apply("a", new Request(Request.Kind.CREATE, "t", 0, 0, 1, List.of()));
  }

  @Test
  void shouldStoreABatchOnceThoughItIsLoggedTwice() {
    assertThat(append("a", 0, 2).end()).isEqualTo(2);

    assertThat(append("a", 0, 2).refusal()).isEqualTo(ErrorCode.LEADER_CHANGED);

    assertThat(append("a", 1, 1).end()).isEqualTo(3);
  }

  @Test
  void shouldDropABatchThatALaterOneOfItsClientOvertook() {
    assertThat(append("a", 1, 1).end()).isEqualTo(1);

    assertThat(append("a", 0, 5).refusal()).isEqualTo(ErrorCode.LEADER_CHANGED);

    assertThat(append("b", 0, 1).end()).isEqualTo(2);
  }

  private Reply append(String client, long sequence, int records) {
    List<byte[]> payloads = Collections.nCopies(records, new byte[1]);
    return apply(client, new Request(Request.Kind.APPEND, "t", 0, sequence, 0, payloads));
  }

  private Reply apply(String client, Request request) {
    StateMachineLogEntryProto.Builder body =
        StateMachineLogEntryProto.newBuilder()
            .setClientId(ByteString.copyFromUtf8(client))
            .setLogData(request.encode().getContent());
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setIndex(index++)
            .setStateMachineLogEntry(body)
            .build();
    return Reply.decode(
        machine.applyTransaction(machine.startTransaction(entry, RaftPeerRole.FOLLOWER)).join());
  }
}
