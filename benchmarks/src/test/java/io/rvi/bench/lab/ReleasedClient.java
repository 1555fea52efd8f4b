package io.rvi.bench.lab;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Uses every operation of a released Raft client on a running cluster. {@code .ci/compat} runs this
 * class with a release's classes ahead of the current jar, which supplies the libraries. It may
 * therefore use only the API of the first release.
 */
final class ReleasedClient {
  private static final String CLUSTER = "compat";
  private static final int RECORDS = 50;
  private static final Duration WAIT_MAX = Duration.ofSeconds(60);

  private ReleasedClient() {}

  /** Takes the directory of the released classes, a new topic, and the nodes' addresses. */
  public static void main(String[] arguments) {
    Map<NodeId, Endpoint> nodes = new TreeMap<>();
    for (int i = 2; i < arguments.length; i++) {
      nodes.put(new NodeId(i - 1), Endpoint.parse(arguments[i]));
    }
    try (LogClient client = connect(Path.of(arguments[0]), nodes)) {
      use(client, arguments[1], List.copyOf(nodes.keySet()));
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  private static LogClient connect(Path released, Map<NodeId, Endpoint> nodes) throws Exception {
    Class<?> type = Class.forName("io.rvi.raft.RaftBackend");
    Path source = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    require(source.startsWith(released.toRealPath()), "the backend came from " + source);
    LogBackend backend = (LogBackend) type.getConstructor().newInstance();
    Map<String, String> patient = Map.of("request.deadline", WAIT_MAX.toSeconds() + "s");
    return backend.connect(
        new ClientSpec(CLUSTER, "released", nodes, Settings.resolve(backend.settings(), patient)));
  }

  private static void use(LogClient client, String topic, List<NodeId> nodes) throws Exception {
    client.createTopic(topic, 1, nodes.size() - 1).get();
    ReplicatedLog log = client.open(topic, 0);
    append(log, 0, RECORDS);

    client.reassign(topic, 0, nodes).get();
    await("all replicas", () -> describe(client, topic).inSync().equals(Set.copyOf(nodes)));
    int end = RECORDS;
    for (NodeId node : nodes) {
      client.transferLeadership(topic, 0, node).get();
      append(log, end, end + RECORDS);
      end += RECORDS;
    }

    require(log.startOffset().get() == 0, "the log does not start at 0");
    require(log.highWatermark(Consistency.LINEARIZABLE).get() == end, "the log's end is wrong");
    for (long offset = 0; offset < end; ) {
      Batch batch = log.read(offset, 1 << 20, Consistency.LINEARIZABLE).get();
      require(!batch.records().isEmpty(), "the log ends at " + offset);
      batch.records().forEach(record -> requirePayload(record.offset(), record.payload()));
      offset = batch.nextOffset();
    }
    consume(client, topic, end);
  }

  private static TopicDescription.Partition describe(LogClient client, String topic)
      throws Exception {
    return client.describe(topic).get().partitions().get(0);
  }

  private static void append(ReplicatedLog log, int from, int to) throws Exception {
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int offset = from; offset < to; offset++) {
      appends.add(log.append(payload(offset)));
    }
    for (int offset = from; offset < to; offset++) {
      Appended appended = appends.get(offset - from).get();
      require(appended.offset() == offset, "expected offset " + offset + ", got " + appended);
    }
  }

  private static void consume(LogClient client, String topic, int end) throws Exception {
    try (LogConsumer consumer = client.consumer(topic)) {
      await(
          "the consumer",
          () -> {
            for (LogConsumer.ConsumedRecord next : consumer.poll(Duration.ofSeconds(1))) {
              requirePayload(next.record().offset(), next.record().payload());
            }
            return consumer.position(0) == end;
          });
    }
  }

  private static void await(String what, Callable<Boolean> condition) throws Exception {
    long startNanos = System.nanoTime();
    while (!condition.call()) {
      require(System.nanoTime() - startNanos < WAIT_MAX.toNanos(), "still waiting for " + what);
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private static byte[] payload(long offset) {
    byte[] payload = new byte[100 * (int) offset];
    new Random(offset).nextBytes(payload);
    return payload;
  }

  private static void requirePayload(long offset, byte[] actual) {
    require(Arrays.equals(actual, payload(offset)), "wrong payload at offset " + offset);
  }

  private static void require(boolean condition, String failure) {
    if (!condition) {
      throw new AssertionError(failure);
    }
  }
}
