package io.rvi.isr.node;

import static io.rvi.isr.node.LoneReplica.HERE;
import static io.rvi.isr.node.LoneReplica.PARTITION;
import static io.rvi.isr.node.LoneReplica.SELF;
import static io.rvi.isr.node.LoneReplica.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rvi.api.Flush;
import io.rvi.contract.FreePorts;
import io.rvi.isr.batch.BatchBytes;
import io.rvi.isr.batch.BatchException;
import io.rvi.isr.log.RealDisk;
import io.rvi.isr.protocol.CommonPrefix;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.protocol.Metadata;
import io.rvi.isr.protocol.Nonce;
import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.wire.ClientMessage;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the produce requests that a leader receives share an fsync. */
class ReplicaFlushTest {
  @TempDir Path directory;

  private final CompletableFuture<RequestContext> asked = new CompletableFuture<>();
  private final LoneReplica lone = new LoneReplica();

  @AfterEach
  void stopLoop() {
    lone.close();
  }

  @ParameterizedTest
  @CsvSource({"GROUP, 1", "EACH, 2"})
  void shouldShareAnFsyncBetweenRequestsOfATurnInClassGroupAlone(Flush flush, int fsyncs)
      throws Exception {
    // given a leader that has no followers and has stored one record
    AtomicInteger pieces = new AtomicInteger();
    Executor pool =
        work -> {
          pieces.incrementAndGet();
          work.run();
        };
    HostedReplica replica = lone.startToLead(directory, new RealDisk(), pool, flush);
    lead(replica);
    try (WireClient client = new WireClient("c", Map.of(HERE, serve(replica)))) {
      Eventually.until(
          () -> "a leader",
          () ->
              client.append(HERE, TOPIC, 0, "first").join().message()
                  instanceof ClientMessage.ProduceReply);
      RequestContext caller = asked.get();
      int before = pieces.get();
      long end = replica.log().endOffset();

      // when two requests arrive in the same event loop turn
      lone.onLoop(
          () -> {
            produce(replica, caller, Unpooled.wrappedBuffer(WireClient.batch("a")));
            produce(replica, caller, Unpooled.wrappedBuffer(WireClient.batch("b")));
            return null;
          });

      // then
      Eventually.until(
          () -> "both on disk",
          () ->
              CompletableFuture.supplyAsync(() -> replica.log().durableOffset(), lone.loop()).join()
                  == end + 2);
      lone.onLoop(() -> null);
      assertThat(pieces.get() - before).isEqualTo(fsyncs);
    }
  }

  /** Makes the replica the leader of epoch 1, with no followers. */
  private void lead(HostedReplica replica) throws Exception {
    List<Member> inSync = List.of(SELF);
    PartitionState state =
        new PartitionState(
            TOPIC,
            HERE,
            1,
            inSync,
            List.of(),
            1,
            new Nonce("c1", 1),
            null,
            CommonPrefix.EMPTY,
            null);
    Metadata metadata =
        new Metadata(
            PARTITION, 1, SELF.incarnation(), List.of(HERE), inSync, new VersionedState(state, 1));
    lone.onLoop(
        () -> {
          replica.metadata(metadata, () -> {});
          return null;
        });
  }

  /** Serves requests on the replica's own event loop, as a node does. */
  private Endpoint serve(HostedReplica replica) throws IOException {
    Endpoint address = FreePorts.next();
    lone.transport()
        .listen(
            address,
            "c",
            HERE.value(),
            (connection, correlation, request, payload) -> {
              RequestContext caller = new RequestContext(connection, correlation);
              asked.complete(caller);
              produce(replica, caller, payload);
            });
    return address;
  }

  private static void produce(HostedReplica replica, RequestContext caller, ByteBuf payload) {
    ByteBuffer bytes = payload.nioBuffer();
    try {
      StoredBatch batch = new StoredBatch(bytes, 0, BatchBytes.checked(bytes, 0), false);
      replica.produce(caller, batch, 0, payload);
    } catch (BatchException e) {
      throw new AssertionError(e);
    }
  }
}
