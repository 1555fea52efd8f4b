package io.rvi.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class DurableDirectoriesTest {
  @Test
  void shouldSyncTheParentOfEachNewDirectoryOnly(@TempDir Path root) throws IOException {
    Path events = root.resolve("events.jfr");
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      DurableDirectories.create(root.resolve("data/n1"));
      DurableDirectories.create(root.resolve("data/n1"));
      recording.dump(events);
    }

    assertThat(root.resolve("data/n1")).isDirectory();
    assertThat(RecordingFile.readAllEvents(events))
        .map(event -> Path.of(String.valueOf(event.getString("path"))))
        .filteredOn(path -> path.startsWith(root))
        .containsExactly(root, root.resolve("data"));
  }
}
