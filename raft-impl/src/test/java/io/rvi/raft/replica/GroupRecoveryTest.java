package io.rvi.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.raft.storage.GroupEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files are made durable before Ratis opens a log. */
final class GroupRecoveryTest {
  @TempDir Path home;

  /**
   * A missing fsync would show only after a power loss, so the test looks for the call in the JVM's
   * flight recorder.
   */
  @Test
  void shouldFsyncTheNewestSegmentEvenIfNothingIsTruncated() throws Exception {
    Path segment = Files.createDirectory(home.resolve("current")).resolve("log_inprogress_0");
    Files.writeString(segment, "RaftLog1");
    Path events = home.resolve("events.jfr");

    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      GroupRecovery.repairLog(GroupEntry.partition("t", 0, List.of(new NodeId(1))), home, -1);
      recording.stop();
      recording.dump(events);
    }

    assertThat(RecordingFile.readAllEvents(events))
        .map(event -> event.getString("path"))
        .contains(segment.toString());
  }
}
