package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.LogRecord;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription.Partition;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.Workload.Layout;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how appends are spread over partitions and clients, using the in-memory backend. */
final class TopicClientsTest {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path directory;
  private Lab lab;
  private Cluster cluster;
  private LogClient client;

  @BeforeEach
  void start() throws Exception {
    lab = Lab.open(directory);
    cluster = lab.start(CellCluster.spec(cell(64)));
    client = cluster.connect("load", Map.of());
  }

  @AfterEach
  void stop() {
    lab.close();
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 1", "6, 2, 4", "4, 4, 2", "2, 3, 1"})
  void shouldFillPartitionsEvenlyAndReceiveEveryRecord(int partitions, int producers, int consumers)
      throws Exception {
    try (TopicClients clients = open(new Layout(partitions, producers, consumers))) {
      var unused = clients.append(48).join();
      clients.startTiming();
      long startNs = System.nanoTime();
      IntStream.range(0, 47).forEach(index -> clients.append(index).join());
      ReceiveTimes receipts = clients.stopTiming(PATIENCE);

      assertThat(describe()).extracting(Partition::highWatermark).containsOnly(48L / partitions);
      assertThat(IntStream.range(0, 47).mapToObj(receipts::of))
          .allMatch(time -> time.isPresent() && time.getAsLong() - startNs >= 0);
      assertThat(receipts.of(48)).as("sent before the round").isEmpty();
    }
  }

  @Test
  void shouldLetEveryProducerWriteToEveryPartition() throws Exception {
    try (TopicClients clients = open(new Layout(4, 2, 0))) {
      // Only the second producer, which has its own client, can still append.
      client.close();

      IntStream.range(0, 8).forEach(i -> clients.append(i).exceptionally(error -> null).join());

      assertThat(describe()).extracting(Partition::highWatermark).containsExactly(1L, 1L, 1L, 1L);
    }
  }

  @Test
  void shouldAppendRecordsThatDoNotCompressAsABatch() throws Exception {
    Topics.create(client, "t", 1, 3);
    try (TopicClients clients = new TopicClients(cluster, client, "t", Layout.SINGLE, 1_024, 1)) {
      IntStream.range(0, 63).forEach(index -> clients.append(index).join());

      Batch batch = clients.partitions().get(0).read(0, 1 << 20, Consistency.COMMITTED).join();
      ByteArrayOutputStream compressed = new ByteArrayOutputStream();
      try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
        for (LogRecord record : batch.records()) {
          gzip.write(record.payload());
        }
      }

      assertThat(compressed.size()).isGreaterThan(63 * 1_024 * 99 / 100);
    }
  }

  @Test
  void shouldEvenOutLeadersThatHaveMoved() throws Exception {
    try (TopicClients clients = open(new Layout(3, 1, 0))) {
      NodeId crowded = cluster.nodes().get(0);
      IntStream.range(0, 3).forEach(p -> client.transferLeadership("t", p, crowded).join());

      clients.spreadLeaders();

      assertThat(describe().stream().map(one -> one.leader().orElseThrow()))
          .containsExactlyInAnyOrderElementsOf(cluster.nodes());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1024, 256",
    "6, 2, 1024, 3072",
    "48, 1, 1024, 8192",
    "48, 1, 65536, 512",
    "48, 1, 1048576, 256"
  })
  void shouldDeepenThePipelineWithinTheClientsBuffer(
      int partitions, int producers, int recordBytes, int inFlight) {
    assertThat(Layouts.inFlight(256, new Layout(partitions, producers, 0), cell(recordBytes)))
        .isEqualTo(inFlight);
  }

  private TopicClients open(Layout layout) throws Exception {
    Topics.create(client, "t", layout.partitions(), 3);
    return new TopicClients(cluster, client, "t", layout, 64, 1);
  }

  private List<Partition> describe() {
    return cluster.describe("t").orElseThrow().partitions();
  }

  private static Cell cell(int recordBytes) {
    return new Cell("memory", 3, Flush.NONE, recordBytes, Topology.EMBEDDED, Map.of(), false);
  }
}
