package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.storage.PendingTruncation;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.StoredGroups;
import io.rvi.spi.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node with fsync on a disk that may drop or reorder whatever was not synced. */
@Tag("slow")
final class StrictDiskTest {
  private static final NodeId NODE = new NodeId(1);
  private static final int RECORD_BYTES = 20 << 10;

  @TempDir private Path scratch;

  @Test
  void shouldSyncTheNamesOfSegmentsInOrderAndBeforeTheirRecords() throws Exception {
    try (ContractCluster cluster = create()) {
      ReplicatedLog log = open(cluster);
      Path home = StoredGroups.home(cluster.dataDir(NODE), "t");

      String steps = stepsIn(home, () -> append(log, 12));

      // Each new segment has its header written between two syncs of the directory.
      assertThat(steps).contains("H").doesNotContainPattern("[^D]H|H[^D]");
    }
  }

  @Test
  void shouldSyncAShortenedSegmentBeforeTheTruncationEnds() throws Exception {
    Files.createDirectory(scratch.resolve("current"));
    SegmentFile.inProgress(scratch, 0).create();
    PendingTruncation truncation = new PendingTruncation(scratch, 1);
    truncation.begin();

    String steps =
        stepsIn(
            scratch,
            () -> {
              truncation.end();
              return truncation;
            });

    assertThat(steps).isEqualTo("SDD");
  }

  @Test
  void shouldStartWithAHoleInItsLastWriteUnlessThatWasCommitted() throws Exception {
    try (ContractCluster cluster = create()) {
      ReplicatedLog log = open(cluster);
      append(log, 1);
      cluster.stop(NODE);
      Path commit = StoredGroups.commitFile(cluster.dataDir(NODE), "t");
      byte[] earlierCommit = Files.readAllBytes(commit);
      cluster.start(NODE);
      append(log, 1);
      cluster.stop(NODE);
      List<SegmentFile> segments = SegmentFile.of(StoredGroups.home(cluster.dataDir(NODE), "t"));
      Path newest = segments.get(segments.size() - 1).path();
      byte[] bytes = Files.readAllBytes(newest);
      Arrays.fill(bytes, 4_096, 8_192, (byte) 0);
      Files.write(newest, bytes);

      assertThatThrownBy(() -> cluster.start(NODE))
          .isInstanceOf(StartException.class)
          .hasMessageContaining(newest.toString());

      Files.write(commit, earlierCommit);
      cluster.start(NODE);

      assertThat(append(cluster.connect("later", Map.of()).open("t", 0), 1)).isOne();
    }
  }

  private static ContractCluster create() throws StartException {
    return EmbeddedClusters.of(new RaftBackend())
        .create(1, Map.of("request.deadline", "2min", "raft.server.log.segment.size.max", "64KiB"));
  }

  private static ReplicatedLog open(ContractCluster cluster) throws Exception {
    LogClient client = cluster.connect("client", Map.of());
    client.createTopic("t", 1, 1).get();
    return client.open("t", 0);
  }

  /** Appends records one by one, and returns the last offset. */
  private static long append(ReplicatedLog log, int records) throws Exception {
    byte[] record = new byte[RECORD_BYTES];
    new Random(1).nextBytes(record);
    long offset = -1;
    for (int i = 0; i < records; i++) {
      offset = log.append(record).get().offset();
    }
    return offset;
  }

  /**
   * Returns what some work does to a group's log: D syncs the directory, H writes a segment's
   * header, W writes entries, and S syncs a segment.
   */
  private String stepsIn(Path home, Callable<?> work) throws Exception {
    Path events = scratch.resolve("events.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.enable("jdk.FileWrite").withoutThreshold();
      recording.start();
      work.call();
      recording.stop();
      recording.dump(events);
    }
    return RecordingFile.readAllEvents(events).stream()
        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
        .map(event -> step(event, home.resolve("current").toString()))
        .collect(Collectors.joining());
  }

  private static String step(RecordedEvent event, String directory) {
    String path = String.valueOf(event.getString("path"));
    if (path.equals(directory)) {
      return "D";
    }
    if (!path.startsWith(directory + "/log_")) {
      return "";
    }
    if (!event.hasField("bytesWritten")) {
      return "S";
    }
    return event.getLong("bytesWritten") == "RaftLog1".length() ? "H" : "W";
  }
}
