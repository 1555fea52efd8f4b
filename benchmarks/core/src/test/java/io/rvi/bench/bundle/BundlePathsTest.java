package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.figure.Validity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that no file of a new bundle names a local directory. */
final class BundlePathsTest {
  private static final String MESSAGE = "then delete /home/ann/rvi/work/n1";

  @TempDir Path temp;

  @Test
  void shouldStoreNoPathWhicheverFileItIsWrittenTo() throws IOException {
    BundleWriter writer = started();
    writer.measuredUnder(List.of(MESSAGE));
    writer.close(Validity.DEGRADED, List.of(MESSAGE));

    assertThat(Bundle.open(writer.directory()).verify()).isEmpty();
    assertThat(texts()).filteredOn(text -> text.contains("/n1")).hasSize(4);
    assertThat(texts()).noneMatch(text -> text.contains("/ann"));
  }

  @Test
  void shouldStoreNoPathInABundleThatFailed() throws IOException {
    started().abandon(MESSAGE);

    assertThat(texts()).filteredOn(text -> text.contains("/n1")).hasSize(4);
    assertThat(texts()).noneMatch(text -> text.contains("/ann"));
  }

  private BundleWriter started() throws IOException {
    BundleWriter writer = BundleWriter.create(temp, Instant.EPOCH, BundleScribe.plan(1));
    writer.add(BundleDirectory.CONFIG, "command.txt", MESSAGE);
    writer.addTop("README.md", MESSAGE);
    Files.writeString(writer.raw("cell/f00/server.log"), MESSAGE);
    return writer;
  }

  private List<String> texts() throws IOException {
    List<String> texts = new ArrayList<>();
    try (Stream<Path> files = Files.walk(temp)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        texts.add(Files.readString(file));
      }
    }
    return texts;
  }
}
