package io.rvi.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what happens to files that were not written by a finished trial. */
final class KeptFilesTest {
  @TempDir private Path shelf;

  @Test
  void shouldSetAsideAFileThatWasAddedToAFinishedStep() throws IOException {
    Path bundle = shelf.resolve("bundle");
    write(bundle, "INCOMPLETE");
    write(bundle, "raw/cell/f00/latency.hlog");
    KeptFiles kept = new KeptFiles();
    assertThat(kept.keepNew(bundle)).containsOnlyKeys("raw/cell/f00/latency.hlog");
    write(bundle, "raw/cell/f00/plot.png");
    write(bundle, "raw/cell/f01/latency.hlog");
    write(bundle, "config/servers-2.json");
    List<String> notes = new ArrayList<>();

    kept.clearOthers(bundle, notes::add);

    Path aside;
    try (Stream<Path> all = Files.list(shelf)) {
      aside = all.filter(one -> !one.equals(bundle)).findAny().orElseThrow();
    }
    assertThat(notes)
        .containsExactly(
            "removed the files of the unfinished step: config/servers-2.json,"
                + " raw/cell/f01/latency.hlog",
            "moved files of no finished step to " + aside + ": raw/cell/f00/plot.png");
    assertThat(aside.resolve("raw/cell/f00/plot.png")).hasContent("content");
    assertThat(bundle.resolve("raw/cell/f00/latency.hlog")).hasContent("content");
    assertThat(bundle.resolve("raw/cell/f00/plot.png")).doesNotExist();
    assertThat(bundle.resolve("raw/cell/f01/latency.hlog")).doesNotExist();
  }

  private static void write(Path bundle, String path) throws IOException {
    Path file = bundle.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "content");
  }
}
