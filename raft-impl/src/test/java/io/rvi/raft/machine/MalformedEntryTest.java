package io.rvi.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.raft.wire.ChangeRow;
import io.rvi.raft.wire.CreateTopic;
import io.rvi.raft.wire.Topic;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

/**
 * Tests that a leader rejects a malformed entry, and that a replica survives one that is already in
 * its log.
 */
final class MalformedEntryTest {
  private static final ByteString BATCH =
      AppendRequest.encode(
          new UUID(1, 2), 0, 0, 0, List.of("record".getBytes(StandardCharsets.UTF_8)));

  private final PartitionMachine partition = new PartitionMachine(new Host());
  private final CatalogMachine catalog =
      new CatalogMachine(new Host(), Set.of(new NodeId(1), new NodeId(2)));

  @Test
  void shouldRefuseABatchThatCannotBeReadBeforeItIsLogged() throws Exception {
    assertThat(start(partition, ByteString.copyFromUtf8("junk")).getException()).isNotNull();
    assertThat(start(partition, cutShort(BATCH)).getException()).isNotNull();
    assertThat(start(partition, AppendRequest.withBounds(BATCH, 0, -1)).getException()).isNotNull();
    assertThat(start(partition, BATCH.concat(ByteString.copyFromUtf8("x"))).getException())
        .isNotNull();

    assertThat(start(partition, BATCH).getException()).isNull();
    assertThat(start(partition, ByteString.EMPTY).getException()).as("a nudge").isNull();
  }

  @Test
  void shouldRefuseACatalogCommandThatCannotBeReadBeforeItIsLogged() throws Exception {
    ByteString readyWithoutNode =
        new ChangeRow(ChangeRow.Kind.READY, "t", 0, 0, List.of()).encode();

    assertThat(start(catalog, ByteString.copyFromUtf8("junk")).getException()).isNotNull();
    assertThat(start(catalog, ByteString.copyFrom(new byte[] {1})).getException()).isNotNull();
    assertThat(start(catalog, readyWithoutNode).getException()).isNotNull();

    assertThat(start(catalog, new CreateTopic("t", 1, 1).encode()).getException()).isNull();
    assertThat(start(catalog, ByteString.EMPTY).getException()).as("a nudge").isNull();
  }

  @Test
  void shouldStoreNothingOfALoggedBatchThatCannotBeReadAndGoOn() {
    assertThat(apply(partition, 0, ByteString.copyFromUtf8("junk"))).isEqualTo(Message.EMPTY);
    assertThat(apply(partition, 1, cutShort(BATCH))).isEqualTo(Message.EMPTY);

    assertThat(AppendReply.parse(apply(partition, 2, BATCH).getContent()))
        .isEqualTo(new AppendReply(AppendReply.Verdict.STORED, 0, 1));
    assertThat(partition.getLastAppliedTermIndex().getIndex()).isEqualTo(2);
  }

  @Test
  void shouldPassOverALoggedCatalogCommandThatCannotBeReadAndGoOn() {
    assertThat(apply(catalog, 0, ByteString.copyFromUtf8("junk"))).isEqualTo(Message.EMPTY);

    ByteString topic = apply(catalog, 1, new CreateTopic("t", 1, 1).encode()).getContent();
    assertThat(Topic.parse(topic).name()).isEqualTo("t");
  }

  private static ByteString cutShort(ByteString content) {
    return content.substring(0, content.size() - 1);
  }

  private static TransactionContext start(StateMachine machine, ByteString content)
      throws Exception {
    return machine.startTransaction(
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.randomId())
            .setServerId(RaftPeerId.valueOf("n1"))
            .setGroupId(RaftGroupId.randomId())
            .setCallId(1)
            .setMessage(Message.valueOf(content))
            .setType(RaftClientRequest.writeRequestType())
            .build());
  }

  private static Message apply(StateMachine machine, long index, ByteString content) {
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setIndex(index)
            .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(content))
            .build();
    return machine
        .applyTransaction(
            TransactionContext.newBuilder()
                .setServerRole(RaftPeerRole.FOLLOWER)
                .setStateMachine(machine)
                .setLogEntry(entry)
                .build())
        .join();
  }

  private static final class Host implements ReplicaHost {
    @Override
    public Executor readers() {
      return Runnable::run;
    }

    @Override
    public CompletableFuture<Boolean> stillLeads(RaftServer.Division division) {
      return CompletableFuture.completedFuture(true);
    }

    @Override
    public void topicChanged(Topic topic) {}

    @Override
    public void logFailed(RaftGroupId group, Throwable cause) {}
  }
}
