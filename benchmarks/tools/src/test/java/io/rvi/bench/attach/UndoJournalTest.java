package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.attach.UndoJournal.Entry;
import io.rvi.bench.attach.UndoJournal.Kind;
import io.rvi.bench.bundle.Syncs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which journal entries a later run may treat as leftovers of an earlier run. */
final class UndoJournalTest {
  private static final String RUN = "0123456789abcdef0123";

  @Test
  void shouldHandOverOnlyTheEntriesOfARunThatHasEnded(@TempDir Path root) throws IOException {
    Entry topic = new Entry(Kind.TOPIC, "cluster", "target a", "rvi-" + RUN + "-a-1");
    try (UndoJournal running = UndoJournal.create(root, RUN)) {
      var unused = running.add("topic", topic);
      assertThat(UndoJournal.abandoned(root)).isEmpty();
    }
    try (UndoJournal ended = UndoJournal.abandoned(root).get(0)) {
      assertThat(ended.pending(Kind.HEAL)).isEmpty();
      assertThat(ended.pending(Kind.TOPIC)).map(UndoJournal.Pending::entry).containsExactly(topic);
      ended.pending(Kind.TOPIC).get(0).clear();
    }
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void shouldReadAnEntryOfVersionOne(@TempDir Path root) throws IOException {
    Path run = Files.createDirectory(root.resolve(RUN));
    Files.createFile(run.resolve("lock"));
    String topic = "rvi-" + RUN + "-kafka-1";
    Files.writeString(
        run.resolve(topic + ".json"),
        """
        {"version": 1, "kind": "TOPIC", "cluster": "323fa3d6", "target": "target kafka", "text": "%s"}
        """
            .formatted(topic));

    try (UndoJournal ended = UndoJournal.abandoned(root).get(0)) {
      assertThat(ended.pending(Kind.TOPIC))
          .map(UndoJournal.Pending::entry)
          .containsExactly(new Entry(Kind.TOPIC, "323fa3d6", "target kafka", topic));
    }
  }

  @Test
  void shouldSyncEveryDirectoryOnTheWayToAnEntry(@TempDir Path home) throws Exception {
    Path root = home.resolve("state/journals");

    List<Path> synced =
        Syncs.during(
            home,
            () -> {
              try (UndoJournal journal = UndoJournal.create(root, RUN)) {
                var unused = journal.add("heal", new Entry(Kind.HEAL, "cluster", "target", "true"));
              }
            });

    assertThat(synced).contains(home, home.resolve("state"), root).endsWith(root.resolve(RUN));
  }

  @Test
  void shouldRefuseAnEntryForATopicOfAnotherName(@TempDir Path root) throws IOException {
    try (UndoJournal journal = UndoJournal.create(root, RUN)) {
      var unused = journal.add("topic", new Entry(Kind.TOPIC, "cluster", "target a", "orders"));

      assertThatThrownBy(() -> journal.pending(Kind.TOPIC)).hasMessageContaining("is damaged");
    }
  }
}
