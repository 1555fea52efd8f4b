package io.rvi.bench.bundle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;

/** Observes which files and directories an action syncs, with the JDK's flight recorder. */
public final class Syncs {
  private Syncs() {}

  /** An action on files. */
  public interface Action {
    /** Performs the action. */
    void run() throws Exception;
  }

  /** Runs an action, and returns the paths that it synced at or below {@code root}, in order. */
  public static List<Path> during(Path root, Action action) throws Exception {
    try (Recording recording = new Recording()) {
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      action.run();
      recording.stop();
      return events(recording).stream()
          .sorted(Comparator.comparing(RecordedEvent::getStartTime))
          .map(event -> Path.of(String.valueOf(event.getString("path"))))
          .filter(path -> path.startsWith(root))
          .toList();
    }
  }

  private static List<RecordedEvent> events(Recording recording) throws IOException {
    Path file = Files.createTempFile("rvi-syncs-", ".jfr");
    try {
      recording.dump(file);
      return RecordingFile.readAllEvents(file);
    } finally {
      Files.delete(file);
    }
  }
}
