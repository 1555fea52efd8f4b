package io.rvi.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a rebuild of the same sources may resume a run, and that different code may not. */
final class ClassPathDigestTest {
  @TempDir Path temp;

  @Test
  void shouldDependOnContentsAndNotOnTimes() throws IOException {
    String first = digest("a.jar", 1, 0);

    assertThat(digest("b.jar", 1, 1_700_000_000_000L)).isEqualTo(first);
    assertThat(digest("c.jar", 2, 0)).isNotEqualTo(first);
  }

  private String digest(String name, int content, long timeMs) throws IOException {
    Path jar = temp.resolve(name);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      ZipEntry entry = new ZipEntry("A.class");
      entry.setTime(timeMs);
      zip.putNextEntry(entry);
      zip.write(content);
    }
    return ClassPathDigest.of(List.of(jar));
  }
}
