package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.storage.RetainedLog;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SegmentScanner;
import io.rvi.raft.storage.UnsyncedSegments;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Cuts the unsynced segments of a replica that has no peer to copy them from, again and again. */
@Tag("slow")
final class SolePowerLossTest {
  private static final int RECORD_BYTES = 1_000;
  private static final int RECORDS_A_TERM = 30;
  private static final NodeId NODE = new NodeId(1);

  /** The tag of tests whose node deletes old segments. */
  private static final String RETENTION = "retention";

  private ContractCluster cluster;
  private int clients;

  /** How far a first recovery gets. */
  enum Crash {
    NONE,
    AMID_THE_DELETIONS,
    AFTER_THE_RENAME
  }

  @BeforeEach
  void startCluster(TestInfo test) throws Exception {
    // A node keeps each segment for twice its deadline.
    var settings = new HashMap<>(Map.of("flush", "none", "request.deadline", "1s"));
    settings.put("raft.server.log.segment.size.max", "8KiB");
    if (test.getTags().contains(RETENTION)) {
      settings.put("log.retention.bytes", "48KiB");
    }
    cluster = EmbeddedClusters.of(new RaftBackend()).create(1, settings);
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @Test
  void shouldKeepTheWholeEntriesAndAppendAfterThem() throws Exception {
    loseAndRecover(new Random(1), false);
  }

  @Test
  @Tag(RETENTION)
  void shouldKeepTheWholeEntriesOfTheFirstRetainedSegment() throws Exception {
    loseAndRecover(new Random(2), true);
  }

  private void loseAndRecover(Random random, boolean retains) throws Exception {
    try (LogClient client = connect()) {
      client.createTopic("t", 1, 1).get();
    }
    long end = 0;
    for (Crash crash : Crash.values()) {
      end = checkAndAppend(end, false);
      cluster.stop(NODE);
      cluster.start(NODE); // The loss will include the start of this term.
      end = checkAndAppend(end, retains);
      cluster.stop(NODE);

      Path home = home();
      List<SegmentFile> files = RetainedLog.read(home).segments();
      int at = retains ? 0 : files.size() - 6;
      SegmentFile cut = files.get(at);
      new UnsyncedSegments(home).begin(cut.firstIndex());
      end -= records(files.subList(at, files.size()));
      try (RandomAccessFile file = new RandomAccessFile(cut.path().toFile(), "rw")) {
        file.setLength(crash == Crash.NONE ? 0 : random.nextLong(file.length()));
      }
      end += records(List.of(cut));
      if (crash != Crash.NONE) {
        failRecoveryAt(files.get(at + 1).path());
      }
      if (crash == Crash.AFTER_THE_RENAME) {
        Files.delete(files.get(at + 1).path());
        Files.move(cut.path(), SegmentFile.inProgress(home, cut.firstIndex()).path());
      }
      cluster.start(NODE);
    }
    var unused = checkAndAppend(end, false);
  }

  /** Lets a start fail when it tries to delete a file. */
  private void failRecoveryAt(Path lost) throws IOException {
    byte[] bytes = Files.readAllBytes(lost);
    Files.delete(lost);
    Files.createDirectories(lost.resolve("obstacle"));
    assertThatExceptionOfType(StartException.class).isThrownBy(() -> cluster.start(NODE));
    DataDirs.deleteTree(lost);
    Files.write(lost, bytes);
  }

  private long checkAndAppend(long end, boolean awaitsRetention) throws Exception {
    try (LogClient client = connect()) {
      ReplicatedLog log = client.open("t", 0);
      assertThat(log.highWatermark(Consistency.LINEARIZABLE).get()).isEqualTo(end);
      long start = log.startOffset().get();
      assertThat(log.read(start, 1 << 20, Consistency.LINEARIZABLE).get().records())
          .hasSize((int) (end - start))
          .allMatch(record -> Arrays.equals(record.payload(), payload(record.offset())));
      for (long offset = end; offset < end + RECORDS_A_TERM; offset++) {
        assertThat(log.append(payload(offset)).get().offset()).isEqualTo(offset);
      }
      if (awaitsRetention) {
        await("retention", () -> log.startOffset().join() > start);
      }
      return end + RECORDS_A_TERM;
    }
  }

  private LogClient connect() throws StartException {
    return cluster.connect("client-" + clients++, Map.of("request.deadline", "20s"));
  }

  private Path home() throws IOException {
    try (Stream<Path> groups = Files.list(cluster.dataDir(NODE).resolve("groups"))) {
      for (Path group : groups.toList()) {
        if (records(SegmentFile.of(group)) > 0) {
          return group;
        }
      }
    }
    throw new AssertionError("no group has records");
  }

  private static int records(List<SegmentFile> files) throws IOException {
    int records = 0;
    for (SegmentFile file : files) {
      SegmentScanner scanner = SegmentScanner.open(file);
      for (var entry = scanner.next(); entry.isPresent(); entry = scanner.next()) {
        records += entry.get().getSerializedSize() > RECORD_BYTES ? 1 : 0;
      }
    }
    return records;
  }

  private static byte[] payload(long offset) {
    byte[] payload = new byte[RECORD_BYTES];
    Arrays.fill(payload, (byte) (offset % 127 + 1));
    return payload;
  }
}
