package io.rvi.isr.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rvi.api.Consistency;
import io.rvi.api.NodeId;
import io.rvi.isr.protocol.DurableReport;
import io.rvi.isr.protocol.FetchRequest;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.wire.ClientMessage;
import io.rvi.isr.wire.Message;
import io.rvi.isr.wire.ReplicaMessage;
import io.rvi.spi.NodeStatus;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends well-formed but nonsensical requests to a running node. {@code io.rvi.isr.wire.FrameTest}
 * covers frames that cannot be decoded.
 */
class HostileRequestsTest {
  /**
   * The maximum number of requests in flight. It is low enough that the node never rejects a
   * request because of overload.
   */
  private static final int UNDER_WAY = 64;

  private static final long[] EDGES = {
    Long.MIN_VALUE, Integer.MIN_VALUE, -1, 0, 1, 5, 10, 11, Integer.MAX_VALUE, Long.MAX_VALUE
  };

  @Test
  void shouldServeOnWhateverIsAsked() throws Exception {
    serveOn(3_000);
  }

  @Test
  @Tag("nightly")
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void shouldServeOnWhateverIsAskedAHundredThousandTimes() throws Exception {
    serveOn(100_000);
  }

  private static void serveOn(int requests) throws Exception {
    NodeId node = new NodeId(1);
    try (TestCluster cluster = new TestCluster(1, ReportedFaultsTest.steady(1))) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 1);
      cluster.awaitLeader(topic, 0);
      List<String> written = new ArrayList<>();
      for (int i = 0; i < 10; i++) {
        written.add("record-" + i);
        append(cluster, node, topic, "record-" + i);
      }

      // when
      List<CompletableFuture<WireClient.Answer>> asked = new ArrayList<>();
      for (int seed = 0; seed < requests; seed++) {
        Random random = new Random(seed);
        Message request = request(random, random.nextInt(4) == 0 ? UUID.randomUUID() : topic);
        boolean isAnswered = !(request instanceof ReplicaMessage.Report);
        CompletableFuture<WireClient.Answer> answer =
            cluster.client.ask(node, request, payload(request, random));
        if (isAnswered) {
          asked.add(answer);
        }
        if (asked.size() == UNDER_WAY) {
          answered(asked, seed);
        }
      }
      answered(asked, requests);

      // then
      assertThat(cluster.client.readAll(node, topic, 0)).isEqualTo(written);
      written.add("after");
      append(cluster, node, topic, "after");
      assertThat(cluster.client.readAll(node, topic, 0)).isEqualTo(written);
      assertThat(cluster.status(node).state()).isEqualTo(NodeStatus.State.RUNNING);
    }
  }

  private static void append(TestCluster cluster, NodeId node, UUID topic, String payload) {
    assertThat(cluster.client.append(node, topic, 0, payload).join().message())
        .isInstanceOf(ClientMessage.ProduceReply.class);
  }

  /** Asserts that every request got a response, so none was lost to a closed connection. */
  private static void answered(List<CompletableFuture<WireClient.Answer>> asked, int seed) {
    for (CompletableFuture<WireClient.Answer> answer : asked) {
      assertThat(answer.join().message()).as("an answer, up to seed " + seed).isNotNull();
    }
    asked.clear();
  }

  private static Message request(Random random, UUID topic) {
    int partition = random.nextInt(3) == 0 ? (int) edge(random) : 0;
    Member member = new Member(new NodeId(1 + random.nextInt(3)), UUID.randomUUID(), edge(random));
    return switch (random.nextInt(6)) {
      case 0 ->
          new ClientMessage.ReadRequest(
              topic,
              partition,
              edge(random),
              (int) edge(random),
              random.nextBoolean() ? Consistency.COMMITTED : Consistency.LINEARIZABLE,
              random.nextInt(20) - 10);
      case 1 -> new ReplicaMessage.Fetch(fetch(random, topic, partition, member));
      case 2 ->
          new ReplicaMessage.Report(
              new DurableReport(
                  topic, partition, member, edge(random), edge(random), edge(random)));
      case 3 -> new ClientMessage.DescribeRequest(topic);
      case 4 -> new ReplicaMessage.LeaveRequest(member.node(), edge(random));
      default -> new ClientMessage.ProduceRequest(topic, partition, 0);
    };
  }

  private static FetchRequest fetch(Random random, UUID topic, int partition, Member member) {
    long offset = Math.max(0, edge(random));
    return new FetchRequest(
        topic,
        partition,
        member,
        edge(random),
        edge(random),
        offset,
        random.nextBoolean() ? offset : 0,
        edge(random),
        edge(random),
        random.nextBoolean(),
        random.nextBoolean(),
        (int) edge(random));
  }

  private static long edge(Random random) {
    return EDGES[random.nextInt(EDGES.length)];
  }

  /**
   * Returns a corrupted batch as the payload of a produce request, or null for any other request.
   */
  private static @Nullable ByteBuf payload(Message request, Random random) {
    if (!(request instanceof ClientMessage.ProduceRequest)) {
      return null;
    }
    ByteBuffer batch = WireClient.batch("evil");
    byte[] bytes = new byte[batch.remaining()];
    batch.get(bytes);
    int at = random.nextInt(bytes.length);
    bytes[at] ^= (byte) (1 + random.nextInt(255));
    return Unpooled.wrappedBuffer(bytes, 0, 1 + random.nextInt(bytes.length));
  }
}
