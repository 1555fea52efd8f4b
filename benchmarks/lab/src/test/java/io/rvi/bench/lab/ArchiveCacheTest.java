package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which class data sharing archives are kept next to a jar. */
final class ArchiveCacheTest {
  @TempDir Path lib;
  @TempDir Path work;

  private static ArchiveCache cache(Path jar) throws IOException {
    return ArchiveCache.of(jar.toString()).orElseThrow();
  }

  @Test
  void shouldKeepOnlyTheArchiveOfTheCurrentBuild() throws IOException {
    Path jar = Files.writeString(lib.resolve("rvi.jar"), "classes");
    Path users = Files.writeString(lib.resolve("rvi.jar.mine.jsa"), "a user's archive");
    assertThat(cache(jar).find()).isEmpty();

    cache(jar).store(Files.writeString(work.resolve("first"), "first"));
    assertThat(cache(jar).find().orElseThrow()).hasContent("first");

    Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000));
    assertThat(cache(jar).find()).isEmpty();
    cache(jar).store(Files.writeString(work.resolve("second"), "second"));

    Path cached = cache(jar).find().orElseThrow();
    assertThat(cached).hasContent("second");
    assertThat(lib.toFile().listFiles())
        .containsExactlyInAnyOrder(jar.toFile(), users.toFile(), cached.toFile());
  }

  @Test
  void shouldLeaveNothingIfTheArchiveCannotBeStored() throws IOException {
    Path jar = Files.writeString(lib.resolve("rvi.jar"), "classes");

    cache(jar).store(work.resolve("absent"));

    assertThat(lib.toFile().listFiles()).containsExactly(jar.toFile());
  }

  @Test
  void shouldWriteNothingAmongAnApplicationsJars() throws IOException {
    assertThat(ArchiveCache.of("a.jar" + File.pathSeparator + "b.jar")).isEmpty();
  }
}
