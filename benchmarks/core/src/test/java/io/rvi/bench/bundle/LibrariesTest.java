package io.rvi.bench.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which library versions a bundle records. */
final class LibrariesTest {
  @TempDir private Path directory;

  private Path jar(String fileName, String... namesAndVersions) throws IOException {
    Path jar = directory.resolve(fileName);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (int i = 0; i < namesAndVersions.length; i += 2) {
        String[] name = namesAndVersions[i].split(":", -1);
        zip.putNextEntry(
            new ZipEntry("META-INF/maven/" + name[0] + "/" + name[1] + "/pom.properties"));
        String text =
            "groupId="
                + name[0]
                + "\nartifactId="
                + name[1]
                + "\nversion="
                + namesAndVersions[i + 1];
        zip.write(text.getBytes(StandardCharsets.UTF_8));
      }
    }
    return jar;
  }

  private static Map<String, String> read(Path jar) throws IOException {
    Map<String, String> versions = new TreeMap<>();
    Libraries.read(jar, versions);
    return versions;
  }

  @Test
  void shouldNotNameWhatALibraryHasInside() throws IOException {
    assertThat(read(jar("raft-2.0.jar", "io.x:netty", "4.1", "org.x:raft", "2.0", "g:guava", "33")))
        .containsExactly(Map.entry("org.x:raft", "2.0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"benchmarks.jar", "benchmarks-0.1.0.jar"})
  void shouldNameAllOfTheJarWithEverything(String fileName) throws IOException {
    assertThat(read(jar(fileName, "io.rvi:benchmarks", "0.1.0", "io.x:netty", "4.2")))
        .containsExactly(Map.entry("io.rvi:benchmarks", "0.1.0"), Map.entry("io.x:netty", "4.2"));
  }
}
