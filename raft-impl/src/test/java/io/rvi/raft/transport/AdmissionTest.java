package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.link.Frame;
import io.rvi.raft.wire.Names;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which requests wait on a node whose budgets are as small as they can be. */
final class AdmissionTest {
  private static final AppendEntriesRequestProto HEARTBEAT =
      AppendEntriesRequestProto.newBuilder().setLeaderTerm(1).setLeaderCommit(7).build();
  private static final AppendEntriesRequestProto ENTRIES =
      HEARTBEAT.toBuilder().addEntries(LogEntryProto.newBuilder().setIndex(8)).build();

  private final Budgets budgets =
      new Budgets(new Budget(1), new Budget(1), new Budget(1), new Budget(1), 1);
  private final AtomicInteger grants = new AtomicInteger();

  private Admission connection() {
    return new Admission(budgets, grants::incrementAndGet);
  }

  private static MessageLite request(String group, RaftClientRequest.Type type, int bytes) {
    return ClientProtoUtils.toRaftClientRequestProto(
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.randomId())
            .setServerId(RaftPeerId.valueOf("n1"))
            .setGroupId(Names.catalog(group))
            .setMessage(Message.valueOf(ByteString.copyFrom(new byte[bytes])))
            .setType(type)
            .build());
  }

  private static MessageLite write(String group, int bytes) {
    return request(group, RaftClientRequest.writeRequestType(), bytes);
  }

  private static boolean admits(Admission connection, MessageLite body) {
    return connection.admits(kind(body), body.getSerializedSize(), head(body));
  }

  private static boolean mayGather(Admission connection, MessageLite body) {
    return connection.mayGather(kind(body), body.getSerializedSize(), head(body));
  }

  private static Frame.Kind kind(MessageLite body) {
    return body instanceof AppendEntriesRequestProto ? Frame.Kind.APPEND : Frame.Kind.CLIENT;
  }

  private static ByteBuffer head(MessageLite body) {
    return ByteBuffer.wrap(body.toByteArray(), 0, Math.min(body.getSerializedSize(), 4 << 10));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1 << 20})
  void shouldHoldBackOnlyTheWritesOfAGroupThatHasUsedItsAllowance(int bytes) {
    assertThat(admits(connection(), write("stuck", Budget.ALLOWANCE_BYTES))).isTrue();

    assertThat(admits(connection(), write("stuck", bytes))).isFalse();
    assertThat(admits(connection(), write("healthy", bytes))).isTrue();
    assertThat(admits(connection(), request("stuck", RaftClientRequest.readRequestType(), 13)))
        .isTrue();
    assertThat(admits(connection(), ENTRIES)).isTrue();
  }

  @Test
  void shouldPassHeartbeatsWhileEntriesWait() {
    Admission first = connection();
    Admission second = connection();
    assertThat(admits(first, ENTRIES)).isTrue();
    assertThat(admits(second, ENTRIES)).isFalse();
    assertThat(admits(connection(), HEARTBEAT)).isTrue();

    Objects.requireNonNull(first.take()).release();

    assertThat(grants).hasValue(1);
    assertThat(admits(second, ENTRIES)).isTrue();
  }

  @Test
  void shouldLetASlowUploadHoldBackOnlyOtherSlowUploads() {
    Admission slow = connection();
    Admission waiting = connection();
    for (Admission late : List.of(slow, waiting)) {
      late.stillArriving();
      late.stillArriving();
    }
    assertThat(mayGather(slow, write("t", 1 << 20))).isTrue();

    assertThat(mayGather(waiting, write("t", 1 << 20))).isFalse();
    assertThat(waiting.isWaiting()).isTrue();
    assertThat(slow.isInTheWay()).isTrue();
    assertThat(mayGather(connection(), write("t", 1 << 20))).isTrue();
    assertThat(admits(connection(), write("t", 64 << 10))).isTrue();
    assertThat(connection().mayGather(Frame.Kind.APPEND, 2 << 20, head(ENTRIES))).isTrue();

    assertThat(admits(slow, write("t", 1 << 20))).isTrue();
    assertThat(slow.take()).isNotNull();
    assertThat(grants).hasValue(1);
    assertThat(waiting.isWaiting()).isFalse();
  }

  @Test
  void shouldReturnTheMemoryOfAnUndeliveredRequestWhenItsConnectionCloses() {
    Admission frozen = connection();
    assertThat(mayGather(frozen, write("t", 1 << 20))).isTrue();
    assertThat(admits(frozen, write("t", 1 << 20))).isTrue();

    frozen.close();

    assertThat(admits(frozen, write("t", 1))).isFalse();
    assertThat(mayGather(connection(), write("t", 1 << 20))).isTrue();
    assertThat(admits(connection(), write("t", 1))).isTrue();
  }
}
