package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files of a partition are fsynced with {@code flush=none}. */
@Tag("slow")
final class UnsyncedSegmentsTest {
  private static final int APPENDS = 60;

  @TempDir private Path scratch;

  /**
   * The names of a partition's files, and for each fsync, the name with which the synced file was
   * opened.
   */
  private record Syncs(List<String> files, List<String> synced) {}

  @Test
  void shouldSyncTheVoteAndEachSegmentOnlyWhenItCloses() throws Exception {
    Syncs syncs = syncsWith(Map.of());

    List<String> segments =
        syncs.files().stream()
            .filter(name -> name.startsWith("log_"))
            .map(name -> name.replaceFirst("log_(\\d+)-\\d+", "log_inprogress_$1"))
            .toList();
    assertThat(segments).hasSizeBetween(3, APPENDS / 10);
    assertThat(syncs.synced())
        .filteredOn(name -> name.startsWith("log_"))
        .containsExactlyInAnyOrderElementsOf(segments);
    assertThat(syncs.files()).noneMatch(name -> name.startsWith("unsynced"));
    assertThat(syncs.synced()).anyMatch(name -> name.startsWith("raft-meta"));
  }

  @Test
  void shouldKeepTheFsyncOfRatisOnRequest() throws Exception {
    assertThat(syncsWith(Map.of("log.background.fsync", "true")).synced())
        .filteredOn(name -> name.startsWith("log_"))
        .hasSizeGreaterThanOrEqualTo(APPENDS);
  }

  private Syncs syncsWith(Map<String, String> overrides) throws Exception {
    Map<String, String> settings = new HashMap<>(overrides);
    settings.put("flush", "none");
    settings.put("request.deadline", "60s");
    settings.put("raft.server.log.segment.size.max", "16KiB");
    Path events = scratch.resolve("events.jfr");
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(1, settings);
        Recording recording = new Recording()) {
      NodeId node = cluster.nodes().get(0);
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      try (LogClient client = cluster.connect("syncs", Map.of())) {
        client.createTopic("t", 1, 1).get();
        for (int i = 0; i < APPENDS; i++) {
          client.open("t", 0).append(new byte[1_024]).get();
        }
      }
      cluster.stop(node);
      recording.stop();
      recording.dump(events);
      Path directory = directoryOfFullSegments(cluster.dataDir(node));
      try (Stream<Path> files = Files.list(directory)) {
        return new Syncs(
            files.map(UnsyncedSegmentsTest::name).toList(),
            RecordingFile.readAllEvents(events).stream()
                .map(event -> Path.of(String.valueOf(event.getString("path"))))
                .filter(path -> path.startsWith(directory))
                .map(UnsyncedSegmentsTest::name)
                .toList());
      }
    }
  }

  /**
   * Returns the partition's log directory. It is the only one with full segments, because the
   * node's other log, which stores the catalog of topics, is too short to fill a segment.
   */
  private static Path directoryOfFullSegments(Path data) throws Exception {
    try (Stream<Path> files = Files.walk(data)) {
      return files
          .filter(file -> name(file).matches("log_\\d+-\\d\\d"))
          .map(Path::getParent)
          .findAny()
          .orElseThrow();
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
