package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.analysis.Audits;
import io.rvi.bench.history.Checker;
import io.rvi.bench.history.HistoryClock;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import io.rvi.bench.history.LogScan;
import io.rvi.bench.history.RecordedProducer;
import io.rvi.bench.history.RecordedReader;
import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.history.Verdict;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.spi.OfflineLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the history checker on the logs of real backends after retention has deleted records. */
@Tag("slow")
final class RetentionAuditTest {
  private static final int RECORD_BYTES = 1_024;
  private static final Map<String, String> PATIENT = Map.of("request.deadline", "60s");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"isr, log.segment.bytes", "raft, raft.server.log.segment.size.max"})
  void shouldAcceptADeletionOnlyUnderAPolicyThatAllowsIt(String backend, String segmentKey)
      throws Exception {
    // Use a short request deadline, because the nodes keep records for at least twice that time.
    Map<String, String> settings =
        Map.of(segmentKey, "4KiB", RetentionPolicy.BYTES_KEY, "16KiB", "request.deadline", "1s");
    Path file = directory.resolve("history");
    Path stricter = directory.resolve("stricter");
    HistoryEvent.Begun begun = new HistoryEvent.Begun("t-0", List.of("n1"));
    try (Lab lab = Lab.open(directory.resolve("lab"));
        HistoryWriter other = new HistoryWriter(stricter, begun)) {
      HistoryWriter history = new HistoryWriter(file, begun);
      Cluster cluster =
          lab.start(ClusterSpec.of(backend, 1, Topology.EMBEDDED).withSettings(settings));
      LogClient client = cluster.connect("client", PATIENT);
      Topics.create(client, "t", 1);
      ReplicatedLog log = client.open("t", 0);
      try (RecordedProducer producer =
          new RecordedProducer(log, 0, RECORD_BYTES, history, HistoryClock::nowNs)) {
        for (int i = 0; i < 60; i++) {
          producer.append(HistoryClock.nowNs()).get();
        }
      }
      Waits.until("a deletion", () -> log.startOffset().get() > 0);
      RecordedReader reader = new RecordedReader(log, 0, history, HistoryClock::nowNs);
      assertThat(reader.follow(0, 1, Consistency.COMMITTED).get()).isPositive();
      LogScan scan = CheckedLoad.scan(cluster, history, RECORD_BYTES);
      assertThat(scan.live(log, "reader", Consistency.COMMITTED, Duration.ofMinutes(1))).isEmpty();
      NodeId node = cluster.nodes().get(0);
      cluster.kill(node);
      try (OfflineLog disk = cluster.backend().readOffline(cluster.dataDir(node), "t", 0)) {
        assertThat(scan.offline("n1", disk)).isEmpty();
      }
      history.close();
      Audits.forEachAppend(file, other::record);
      Optional<RetentionPolicy> larger = Optional.of(new RetentionPolicy(1 << 30, 0, 0));
      try (OfflineLog disk = cluster.backend().readOffline(cluster.dataDir(node), "t", 0)) {
        new LogScan(other, HistoryClock::nowNs, larger, List.of(RECORD_BYTES)).offline("n1", disk);
      }
    }

    Verdict verdict = Checker.check(file);
    assertThat(verdict.status()).as("%s", verdict.lines()).isEqualTo(Verdict.Status.SAFE);
    assertThat(verdict.remarks()).singleElement().asString().contains("retention deleted");
    assertThat(Checker.check(stricter).lost()).isPositive();
  }
}
