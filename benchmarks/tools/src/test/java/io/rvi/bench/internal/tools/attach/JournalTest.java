package io.rvi.bench.internal.tools.attach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.bench.internal.stored.Syncs;
import io.rvi.bench.internal.tools.attach.Journal.Entry;
import io.rvi.bench.internal.tools.attach.Journal.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which journal entries a later run may treat as leftovers of an earlier run. */
final class JournalTest {
  private static final String RUN = "0123456789abcdef0123";

  @Test
  void shouldHandOverOnlyTheEntriesOfARunThatHasEnded(@TempDir Path root) throws IOException {
    Entry topic = new Entry(Kind.TOPIC, "cluster", "target a", "rvi-" + RUN + "-a-1");
    try (Journal running = Journal.create(root, RUN)) {
      var unused = running.add("topic", topic);
      assertThat(Journal.abandoned(root)).isEmpty();
    }
    try (Journal ended = Journal.abandoned(root).get(0)) {
      assertThat(ended.pending(Kind.HEAL)).isEmpty();
      assertThat(ended.pending(Kind.TOPIC)).map(Journal.Pending::entry).containsExactly(topic);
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

    try (Journal ended = Journal.abandoned(root).get(0)) {
      assertThat(ended.pending(Kind.TOPIC))
          .map(Journal.Pending::entry)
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
              try (Journal journal = Journal.create(root, RUN)) {
                var unused = journal.add("heal", new Entry(Kind.HEAL, "cluster", "target", "true"));
              }
            });

    assertThat(synced).contains(home, home.resolve("state"), root).endsWith(root.resolve(RUN));
  }

  @Test
  void shouldRefuseAnEntryForATopicOfAnotherName(@TempDir Path root) throws IOException {
    try (Journal journal = Journal.create(root, RUN)) {
      var unused = journal.add("topic", new Entry(Kind.TOPIC, "cluster", "target a", "orders"));

      assertThatThrownBy(() -> journal.pending(Kind.TOPIC)).hasMessageContaining("is damaged");
    }
  }
}
