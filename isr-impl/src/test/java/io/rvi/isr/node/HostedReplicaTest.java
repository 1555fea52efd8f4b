package io.rvi.isr.node;

import static io.rvi.isr.node.LoneReplica.ELSEWHERE;
import static io.rvi.isr.node.LoneReplica.FRAME_BYTES_MAX;
import static io.rvi.isr.node.LoneReplica.HERE;
import static io.rvi.isr.node.LoneReplica.OTHER;
import static io.rvi.isr.node.LoneReplica.PARTITION;
import static io.rvi.isr.node.LoneReplica.SELF;
import static io.rvi.isr.node.LoneReplica.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchWriter;
import io.rvi.isr.protocol.FetchError;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.FetchResponse;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.Placement;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.replica.ReplicaEvent;
import io.rvi.isr.protocol.replica.ReplicaStatus;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.wire.ClientMessage.ReadRequest;
import io.rvi.isr.wire.Connection;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplicaMessage;
import io.rvi.isr.wire.Transport;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostedReplicaTest {
  @TempDir Path directory;

  private final CompletableFuture<RequestContext> asked = new CompletableFuture<>();
  private final LoneReplica lone = new LoneReplica();

  @AfterEach
  void stopLoop() {
    lone.close();
  }

  /**
   * A replica that is about to be deleted must not acknowledge new metadata. The controller then
   * resends the metadata, which creates a new replica.
   */
  @Test
  void shouldNotAcknowledgeNewsThatCameWhenItWasToBeDeleted() throws Exception {
    // given a replica that is removed and then assigned again in one event loop turn
    HostedReplica replica = lone.start(directory, new CachedCluster());

    // when
    lone.onLoop(
        () -> {
          replica.metadata(metadata(0, ELSEWHERE), () -> lone.told().add("before"));
          replica.submit(new ReplicaEvent.StateSeen(state(1, ELSEWHERE)));
          replica.submit(new ReplicaEvent.StateConfirmed(1, true));
          replica.metadata(metadata(2, ELSEWHERE, HERE), () -> lone.told().add("after"));
          return null;
        });

    // then
    lone.onLoop(() -> null);
    assertThat(lone.told()).containsExactly("deleted", "before");
  }

  /**
   * An unexpected exception must halt the replica, so that waiting clients learn of the failure and
   * the controller elects another leader.
   */
  @Test
  void shouldHaltWhenATurnFailsWhereNothingShould() throws Exception {
    try (Transport server = Transport.start("server", 1, 1 << 20);
        WireClient client = new WireClient("c", Map.of(HERE, listen(server)))) {
      // given a replica that fails while responding, because it has no cluster view
      HostedReplica replica = lone.start(directory, null);
      ReadRequest read = new ReadRequest(TOPIC, 0, 0, 1, Consistency.COMMITTED, 0);
      CompletableFuture<WireClient.Answer> answer = client.ask(HERE, read, null);
      RequestContext caller = asked.get();

      // when
      lone.onLoop(
          () -> {
            replica.read(caller, read);
            return null;
          });

      // then
      assertThat(answer.get().message()).as("lost").isNull();
      assertThat(lone.onLoop(replica::status).role()).isEqualTo(ReplicaStatus.Role.HALTED);
      assertThat(lone.told()).singleElement().asString().contains("t-0: internal error");
    }
  }

  /**
   * Starts a listener that records the incoming request and leaves the response to the test.
   * Returns the listener's address.
   */
  private Endpoint listen(Transport server) throws IOException {
    Endpoint address = FreePorts.next();
    server.listen(
        address,
        "c",
        HERE.value(),
        (connection, correlation, request, payload) ->
            asked.complete(new RequestContext(connection, correlation)));
    return address;
  }

  @Test
  void shouldFetchAgainWhatArrivedDamaged() throws Exception {
    // given a leader whose first response has a flipped bit in a record
    ByteBuffer intact = batch();
    ByteBuffer damaged = batch();
    damaged.put(damaged.limit() - 1, (byte) (damaged.get(damaged.limit() - 1) ^ 1));
    Deque<ByteBuffer> answers = new ArrayDeque<>(List.of(damaged, intact));
    Endpoint endpoint = FreePorts.next();
    try (Transport leader = Transport.start("leader", 1, FRAME_BYTES_MAX)) {
      leader.listen(
          endpoint,
          "c",
          ELSEWHERE.value(),
          (connection, correlation, request, payload) ->
              answer(connection, correlation, request, answers.poll()));

      // when
      HostedReplica replica = lone.startToFollow(directory, endpoint);
      lone.onLoop(
          () -> {
            replica.metadata(metadata(1, ELSEWHERE, HERE), () -> {});
            return null;
          });

      // then
      Eventually.until(
          () -> "the record, after " + lone.told(),
          () ->
              CompletableFuture.supplyAsync(() -> logEndAfterATick(replica), lone.loop()).join()
                  == 1);
      assertThat(lone.told()).as("why it halted").isEmpty();
    }
  }

  private static long logEndAfterATick(HostedReplica replica) {
    replica.tick();
    return replica.status().logEnd();
  }

  private static void answer(
      Connection connection, int correlation, Message request, @Nullable ByteBuffer batch) {
    if (batch != null) {
      FetchRequest fetch = ((ReplicaMessage.Fetch) request).request();
      FetchResponse head =
          new FetchResponse(
              TOPIC,
              PARTITION.partition(),
              fetch.leaderEpoch(),
              fetch.correlationId(),
              fetch.fetchOffset(),
              FetchError.NONE,
              null,
              0,
              0,
              List.of());
      connection.reply(
          correlation, new ReplicaMessage.FetchReply(head), Unpooled.wrappedBuffer(batch));
    }
  }

  private static ByteBuffer batch() {
    ByteBuffer bytes = ByteBuffer.allocate(100);
    BatchWriter writer = new BatchWriter(bytes);
    writer.add(new byte[] {1});
    writer.finish(1, 0, 0);
    BatchBytes.stamp(bytes.flip(), 0, 0, 1, 1_000);
    return bytes;
  }

  private static Metadata metadata(int version, NodeId... replicas) {
    return new Metadata(
        PARTITION,
        1,
        SELF.incarnation(),
        List.of(replicas),
        List.of(SELF, OTHER),
        state(version, replicas));
  }

  /** A partition state in which another node leads. */
  private static VersionedState state(int version, NodeId... replicas) {
    return new VersionedState(
        new PartitionState(
            TOPIC,
            ELSEWHERE,
            version,
            List.of(OTHER),
            List.of(),
            1,
            new Nonce("c1", version),
            new Placement(List.of(replicas), List.of(), List.of())),
        version);
  }
}
