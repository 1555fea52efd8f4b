package io.rvi.bench.trial;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.FlawedBackends.DropsAReplica;
import io.rvi.bench.finding.FlawedBackends.StoresNothing;
import io.rvi.bench.finding.LoadFinding.Audit;
import io.rvi.bench.finding.LoadFinding.Records;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Workload.Layout;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.AckedOffsets.Ack;
import io.rvi.bench.trial.LoadAudit.Extent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading records back and repeating rounds, using in-memory backends. */
@Tag("slow")
final class LoadAuditTest {
  private static final Duration BRIEF = Duration.ofMillis(100);
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  @TempDir private Path directory;
  private Lab lab;

  @BeforeEach
  void open() throws Exception {
    lab = Lab.open(directory);
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void shouldFindEveryRecordOfASoundBackend() throws Exception {
    Audit audit = audit("memory", new Layout(3, 2, 1), Extent.ALL, 1_500);

    assertThat(audit).isEqualTo(new Audit(new Records(1_500, 0, 0, 0, ""), List.of(), List.of()));
  }

  @Test
  void shouldReadABoundedSampleThatTheSeedDecides() throws Exception {
    Records records = audit("memory", new Layout(16, 1, 0), Extent.SAMPLE, 8_000).records();

    assertThat(records.intact()).isBetween(1L, 500L);
    assertThat(records.lost() + records.unread()).isZero();
    assertThat(audit("memory", new Layout(16, 1, 0), Extent.SAMPLE, 8_000).records())
        .isEqualTo(records);
  }

  @Test
  void shouldCountRecordsThatWereReplacedOrAreBeyondTheEnd() throws Exception {
    Audit audit = audit(StoresNothing.NAME, Layout.SINGLE, Extent.ALL, 30);

    assertThat(audit.records())
        .isEqualTo(new Records(27, 3, 0, 0, "offset 9 of t-0 holds a different record"));
    assertThatThrownBy(() -> LoadAudit.requireRecords(audit))
        .isInstanceOf(LostRecordsException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", DropsAReplica.NAME})
  void shouldCallARecordLostOnlyOnEvidence(String backend) throws Exception {
    Cluster cluster = lab.start(CellCluster.spec(cell(backend)));
    ReplicatedLog log = clients(cluster, "t", Layout.SINGLE).partitions().get(0);
    log.append(new byte[1]).join();
    LongFunction<CompletableFuture<Batch>> stale =
        offset -> completedFuture(new Batch(offset, List.of(), offset));

    Records late = read(cluster, new Reads(log, 0, offset -> new CompletableFuture<>()), 0, BRIEF);

    assertThat(late).isEqualTo(new Records(0, 0, 0, 1, late.detail()));
    assertThat(AuditMarks.ofFigures(new Audit(late, List.of(), List.of())))
        .containsExactly(Mark.NOT_READ_BACK);
    assertThat(read(cluster, new Reads(log, 0, stale), 0, BRIEF).unread()).isEqualTo(1);
    assertThat(read(cluster, new Reads(log, 1, stale), 0, PATIENCE))
        .isEqualTo(new Records(0, 0, 1, 0, ""));
    assertThat(read(cluster, log, 1, PATIENCE).lost()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "log.retention.bytes, 0B, 3, 1",
    "log.retention.bytes, 100B, 1, 1",
    "log.retention.bytes, 100B, 3, 0",
    "log.retention.bytes, 1MiB, 3, 0",
    "log.retention.ms, 14400000, 3, 1",
    "log.retention.ms, 14400000, 5, 0"
  })
  void shouldCallARecordLostThatRetentionHadToKeep(String key, String limit, int hours, long lost)
      throws Exception {
    Map<String, String> settings = Map.of(key, limit, "request.deadline", "3600s");
    Cluster cluster = lab.start(ClusterSpec.of("isr", 1, Topology.EMBEDDED).withSettings(settings));
    LogClient client = cluster.connect("load", Map.of());
    Topics.create(client, "t", 1);
    ReplicatedLog log = client.open("t", 0);
    log.append(new byte[1]).join();
    log.append(new byte[1]).join();
    Reads deleted = new Reads(log, 1, offset -> completedFuture(new Batch(offset, List.of(), 2)));

    long beganNs = System.nanoTime() - Duration.ofHours(hours).toNanos();
    ReadBack reader = new ReadBack(cluster, stamp -> new byte[1], beganNs, PATIENCE);

    reader.check(deleted, List.of(new Ack(0, 0)));

    Records records = reader.result();
    assertThat(records).isEqualTo(new Records(0, lost, 1 - lost, 0, records.detail()));
  }

  @Test
  void shouldRepeatTheRoundThatAReplicaDroppedOutOf() throws Exception {
    Cell cell = cell(DropsAReplica.NAME);
    Cluster cluster = lab.start(CellCluster.spec(cell));
    LoadSpec loadSpec = LoadSpec.builder(200).measured(BRIEF).lossRecords(0).build();
    try (TopicClients clients = clients(cluster, DropsAReplica.ONCE, Layout.SINGLE);
        LoadTrial trial = new LoadTrial(cluster, clients, cell, loadSpec, 1)) {
      trial.latencyRound();

      Audit audit = trial.readLatencyBack();

      assertThat(audit.repeatedRounds()).singleElement().asString().contains("in-sync set");
      assertThat(audit.dropouts()).isEmpty();
      assertThat(audit.records().intact()).as("of both attempts").isEqualTo(2 * 20);
    }
  }

  private static Records read(Cluster cluster, ReplicatedLog log, long offset, Duration patience)
      throws InterruptedException {
    ReadBack reader = new ReadBack(cluster, stamp -> new byte[1], System.nanoTime(), patience);
    reader.check(log, List.of(new Ack(offset, 0)));
    return reader.result();
  }

  private Audit audit(String backend, Layout layout, Extent extent, int appends) throws Exception {
    try (Cluster cluster = lab.start(CellCluster.spec(cell(backend)));
        TopicClients clients = clients(cluster, "t", layout)) {
      LoadAudit audit = new LoadAudit(cluster, clients, cell(backend), extent, 1);
      try (LoadAudit.Round round = audit.begin()) {
        IntStream.range(0, appends).forEach(index -> clients.append(index).join());
        audit.keep(round.finish());
      }
      return audit.readBack();
    }
  }

  private static TopicClients clients(Cluster cluster, String topic, Layout layout)
      throws Exception {
    LogClient client = cluster.connect("load", Map.of());
    Topics.create(client, topic, layout.partitions(), 3);
    return new TopicClients(cluster, client, topic, layout, 64, 1);
  }

  private static Cell cell(String backend) {
    return new Cell(backend, 3, Flush.NONE, 64, Topology.EMBEDDED, Map.of(), false);
  }

  /** A log whose start offset and read results are supplied by the test. */
  private record Reads(ReplicatedLog log, long start, LongFunction<CompletableFuture<Batch>> reads)
      implements ReplicatedLog {
    @Override
    public String topic() {
      return log.topic();
    }

    @Override
    public int partition() {
      return log.partition();
    }

    @Override
    public CompletableFuture<Appended> append(byte[] payload) {
      return log.append(payload);
    }

    @Override
    public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
      return reads.apply(fromOffset);
    }

    @Override
    public CompletableFuture<Long> startOffset() {
      return completedFuture(start);
    }

    @Override
    public CompletableFuture<Long> highWatermark(Consistency consistency) {
      return log.highWatermark(consistency);
    }
  }
}
