package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.contract.FreePorts;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.raft.wire.Names;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftClientReply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a real client and node do once the partition has forgotten that client. */
@Tag("slow")
final class ForgottenProducerTest {
  private static final NodeId NODE = new NodeId(1);
  private static final int PRODUCERS_MAX = 10_000;
  private static final int WINDOW = 500;

  private final LogBackend backend = new RaftBackend();
  private final Settings settings =
      Settings.resolve(
          backend.settings(),
          Map.of("flush", "none", "request.deadline", "120s", "batchBytes", "1B"));
  private final Endpoint endpoint = FreePorts.next();
  @TempDir private Path data;

  @Test
  @SuppressWarnings("try") // The node only has to run.
  void shouldEndForgottenRetriesAsUnknownAndStoreLaterAppends() throws Exception {
    try (Relay relay = new Relay(NODE);
        LogNode node = start(relay);
        LogClient idle = connect(endpoint);
        LogClient first = connect(relay.listen());
        LogClient later = connect(relay.listen());
        LogClient fresh = connect(endpoint)) {
      // given a first and a later batch that are stored, but whose acknowledgements were lost
      idle.createTopic("t", 1, 1).get();
      ReplicatedLog direct = idle.open("t", 0);
      List<ReplicatedLog> logs = List.of(first.open("t", 0), later.open("t", 0));
      assertAppends(direct, 0, 1);
      assertAppends(logs.get(1), 1, 1);
      logs.get(0).read(0, 1, Consistency.COMMITTED).get();
      relay.loseAnswers();
      List<CompletableFuture<Appended>> retried =
          logs.stream().map(log -> log.append(new byte[1])).toList();
      await(
          "both batches to be stored",
          () -> direct.read(0, 1, Consistency.COMMITTED).join().highWatermark() == 4);
      relay.cut();

      // when
      appendAsNewProducers(4);
      relay.heal();

      // then
      for (CompletableFuture<Appended> append : retried) {
        assertThatThrownBy(append::get)
            .cause()
            .isInstanceOf(UnknownOutcomeException.class)
            .hasMessageContaining("forgotten");
      }
      long end = 4 + PRODUCERS_MAX;
      for (ReplicatedLog log : List.of(logs.get(0), logs.get(1), direct, fresh.open("t", 0))) {
        assertAppends(log, end, 20);
        end += 20;
      }
    }
  }

  private void appendAsNewProducers(long from) {
    NodeLink link = NodeLink.to(NODE, endpoint, RatisProperties.client(settings));
    try {
      for (long end = from; end < from + PRODUCERS_MAX; end += WINDOW) {
        long known = end;
        List<CompletableFuture<RaftClientReply>> replies =
            LongStream.range(end, end + WINDOW)
                .mapToObj(
                    id -> AppendRequest.encode(new UUID(1, id), 0, 0, known, List.of(new byte[1])))
                .map(batch -> link.write(Names.partition("c", "t", 0), batch))
                .toList();
        assertThat(replies)
            .extracting(
                reply -> AppendReply.parse(reply.join().getMessage().getContent()).verdict())
            .containsOnly(AppendReply.Verdict.STORED);
      }
    } finally {
      link.close();
    }
  }

  private static void assertAppends(ReplicatedLog log, long from, int count) {
    List<CompletableFuture<Appended>> appends =
        Stream.generate(() -> log.append(new byte[1])).limit(count).toList();
    assertThat(appends.stream().map(append -> append.join().offset()))
        .containsExactlyElementsOf(LongStream.range(from, from + count).boxed().toList());
  }

  private LogNode start(Relay relay) throws StartException {
    return relay
        .before(backend)
        .startNode(
            new NodeSpec("c", NODE, endpoint, Map.of(NODE, endpoint), data, Map.of(), settings));
  }

  private LogClient connect(Endpoint to) throws StartException {
    return backend.connect(new ClientSpec("c", "client", Map.of(NODE, to), settings));
  }
}
