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
import io.rvi.raft.node.OfflinePartition;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.SegmentScanner;
import io.rvi.raft.storage.UnsyncedSegments;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Gives a node without fsync the files that a power loss leaves of its unsynced segments. */
@Tag("slow")
final class PowerLossTest {
  private static final int RECORDS = 40;
  private static final int RECORD_BYTES = 1_000;
  private static final NodeId NODE = new NodeId(1);

  private ContractCluster cluster;
  private LogClient client;
  private Path home;

  /** A full segment that two more follow, and that the marker does not count as synced. */
  private SegmentFile unsynced;

  private SegmentFile synced;

  /** What is left of a segment. */
  enum Rest {
    NOTHING,
    HALF_THE_HEADER,
    ONE_ENTRY,
    A_TORN_ENTRY,
    ONE_ENTRY_AND_ZEROS
  }

  @BeforeEach
  void fillAndStop() throws Exception {
    cluster =
        EmbeddedClusters.of(new RaftBackend())
            .create(3, Map.of("flush", "none", "raft.server.log.segment.size.max", "8KiB"));
    client = cluster.connect("power", Map.of("request.deadline", "60s"));
    client.createTopic("t", 1, 3).get();
    for (int i = 0; i < RECORDS; i++) {
      client.open("t", 0).append(payload(i)).get();
    }
    await("the node to have all records", () -> appliedOnNode() == RECORDS);
    cluster.stop(NODE);
    home = partitionHome();
    List<SegmentFile> full = wellFilled(home);
    synced = full.get(full.size() - 4);
    unsynced = full.get(full.size() - 3);
    new UnsyncedSegments(home).begin(synced.firstIndex() + 1);
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  void shouldEndTheLogInAShortenedSegmentAndCopyTheRestAgain(Rest rest) throws Exception {
    shorten(unsynced, rest);
    assertThat(storedRecords()).isBetween(1, RECORDS - 7);

    cluster.start(NODE);

    client.transferLeadership("t", 0, NODE).get();
    ReplicatedLog log = client.open("t", 0);
    assertThat(log.append(payload(RECORDS)).get().offset()).isEqualTo(RECORDS);
    assertThat(log.read(0, 1 << 20, Consistency.LINEARIZABLE).get().records())
        .hasSize(RECORDS + 1)
        .allMatch(record -> Arrays.equals(record.payload(), payload((int) record.offset())));
    cluster.stop(NODE);
    assertThat(storedRecords()).isEqualTo(RECORDS + 1);
  }

  @Test
  void shouldKeepUnsyncedSegmentsThatAreWhole() throws Exception {
    cluster.nodes().stream().filter(other -> !other.equals(NODE)).forEach(cluster::kill);

    cluster.start(NODE);
    cluster.stop(NODE);

    assertThat(storedRecords()).isEqualTo(RECORDS);
    assertThat(home.resolve("current")).isDirectoryNotContaining("glob:**/unsynced*");
  }

  @Test
  void shouldRefuseAShortenedSegmentThatHadBeenSynced() throws Exception {
    shorten(synced, Rest.ONE_ENTRY);

    assertRefused(synced);
  }

  @Test
  void shouldRefuseAFlippedBitInAnUnsyncedSegment() throws Exception {
    byte[] bytes = Files.readAllBytes(unsynced.path());
    bytes[RECORD_BYTES / 2] ^= 1;
    Files.write(unsynced.path(), bytes);

    assertRefused(unsynced);
  }

  private Path partitionHome() throws IOException {
    try (Stream<Path> groups = Files.list(cluster.dataDir(NODE).resolve("groups"))) {
      for (Path group : groups.toList()) {
        if (wellFilled(group).size() >= 4) {
          return group;
        }
      }
    }
    throw new AssertionError("no group has the records");
  }

  private static List<SegmentFile> wellFilled(Path group) throws IOException {
    return SegmentFile.of(group).stream()
        .filter(file -> file.path().toFile().length() > 3 * RECORD_BYTES)
        .toList();
  }

  private void assertRefused(SegmentFile damaged) throws IOException {
    List<SegmentFile> before = SegmentFile.of(home);
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> cluster.start(NODE))
        .withMessageContaining(damaged.path() + " is damaged");
    assertThat(SegmentFile.of(home)).isEqualTo(before);
  }

  private static void shorten(SegmentFile segment, Rest rest) throws IOException {
    SegmentScanner scanner = SegmentScanner.open(segment);
    assertThat(scanner.next()).isPresent();
    try (RandomAccessFile file = new RandomAccessFile(segment.path().toFile(), "rw")) {
      long wholeBytes = file.length();
      file.setLength(
          switch (rest) {
            case NOTHING -> 0;
            case HALF_THE_HEADER -> 4;
            case ONE_ENTRY, ONE_ENTRY_AND_ZEROS -> scanner.position();
            case A_TORN_ENTRY -> scanner.position() + RECORD_BYTES / 2;
          });
      if (rest == Rest.ONE_ENTRY_AND_ZEROS) {
        file.setLength(wholeBytes);
      }
    }
  }

  private int storedRecords() throws IOException {
    int records = 0;
    try (OfflineLog log = OfflinePartition.open(cluster.dataDir(NODE), "t", 0)) {
      while (log.next().isPresent()) {
        records++;
      }
    }
    return records;
  }

  private long appliedOnNode() {
    return client.describe("t").join().partitions().get(0).replicaStates().stream()
        .filter(state -> state.node().equals(NODE))
        .mapToLong(state -> state.highWatermark())
        .sum();
  }

  private static byte[] payload(int offset) {
    byte[] payload = new byte[RECORD_BYTES];
    Arrays.fill(payload, (byte) (offset + 1));
    return payload;
  }
}
