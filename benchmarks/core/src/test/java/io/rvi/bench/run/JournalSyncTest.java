package io.rvi.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Syncs;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the journal, and every file that it names, would be found after a power loss. */
final class JournalSyncTest {
  private static final RunIdentity IDENTITY = new RunIdentity(List.of(), List.of());
  private static final String PLAN =
      """
      {"name":"test","seed":1,"repetitions":1,"shape":{"ratePerSecond":1.0},
       "cells":[],"steps":[],"predictions":[]}
      """;
  private static final String RAW = "cell/f00/latency.hlog";

  private Path root;
  private Path shelf;

  @BeforeEach
  void choosePlaces(@TempDir Path temporary) throws IOException {
    root = temporary.toRealPath();
    shelf = root.resolve("new/results");
  }

  @Test
  void shouldSyncEveryDirectoryOnTheWayToANewJournal() throws Exception {
    List<Path> synced = Syncs.during(root, () -> ResumeJournal.create(writer(), IDENTITY).close());

    assertThat(synced).contains(root, root.resolve("new"), shelf);
  }

  @Test
  void shouldSyncTheDirectoriesOfATrialBeforeItsEntry() throws Exception {
    BundleWriter writer = writer();
    Path bundle = writer.directory();
    try (ResumeJournal journal = ResumeJournal.create(writer, IDENTITY)) {
      Files.writeString(writer.raw(RAW), "content");

      List<Path> synced =
          Syncs.during(
              root, () -> journal.finish(new Findings(List.of(), List.of(), List.of(), true)));

      assertThat(synced).containsAll(wayToRawFile(bundle)).endsWith(ResumeJournal.path(bundle));
    }
  }

  @Test
  void shouldSyncTheCopyOfAClosedBundleBeforeTheJournalMovesToIt() throws Exception {
    BundleWriter writer = writer();
    Files.writeString(writer.raw(RAW), "content");
    KeptFiles kept = new KeptFiles();
    assertThat(kept.keepNew(writer.directory())).containsKey("raw/" + RAW);
    Path copy = writer().directory();

    List<Path> synced = Syncs.during(root, () -> kept.copy(writer.directory(), copy));

    assertThat(synced).containsAll(wayToRawFile(copy));
  }

  /** The journal is deleted after the close, so the close must not be undone by a power loss. */
  @Test
  void shouldSyncABundleBeforeAndAfterItsMarkIsRemoved() throws Exception {
    BundleWriter writer = writer();
    Path bundle = writer.directory();
    writer.add(BundleDirectory.REPORT, "report.md", "report\n");

    List<Path> synced = Syncs.during(root, () -> writer.close(Validity.VALID, List.of()));

    assertThat(synced).contains(bundle.resolve("report")).endsWith(bundle);
    assertThat(synced).filteredOn(bundle::equals).hasSize(2);
  }

  private static List<Path> wayToRawFile(Path bundle) {
    return List.of(
        bundle,
        bundle.resolve("raw"),
        bundle.resolve("raw/cell"),
        bundle.resolve("raw/cell/f00"),
        bundle.resolve("raw/" + RAW));
  }

  private BundleWriter writer() throws IOException {
    return BundleWriter.create(shelf, Instant.EPOCH, PLAN.getBytes(StandardCharsets.UTF_8));
  }
}
