package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RealDiskTest {
  /** The device 259:300. */
  private static final long PARTITION = 0x11032c;

  @TempDir private Path sys;

  @ParameterizedTest
  @CsvSource({
    "ext4, 412, write back, true, true",
    "ext4, <none>, write through, false, false",
    "xfs, , write back, true, true",
    "f2fs, , , , "
  })
  void shouldReadTheJournalAndTheCacheOfAPartition(
      String fileSystem,
      @Nullable String journalTask,
      @Nullable String cache,
      @Nullable Boolean hasJournal,
      @Nullable Boolean hasWriteCache)
      throws IOException {
    Files.createSymbolicLink(
        Files.createDirectories(sys.resolve("dev/block")).resolve("259:300"),
        Files.createDirectories(sys.resolve("devices/nvme0n1/nvme0n1p2")));
    write("fs/ext4/nvme0n1p2", "journal_task", journalTask);
    write("devices/nvme0n1/queue", "write_cache", cache);

    assertThat(RealDisk.read(sys, PARTITION, fileSystem))
        .isEqualTo(new RealDisk(hasJournal, hasWriteCache));
  }

  @Test
  void shouldKnowNothingWithoutABlockDevice() throws IOException {
    assertThat(RealDisk.read(sys, 42, "overlay")).isEqualTo(new RealDisk(null, null));
  }

  private void write(String directory, String name, @Nullable String line) throws IOException {
    if (line != null) {
      Files.writeString(Files.createDirectories(sys.resolve(directory)).resolve(name), line + "\n");
    }
  }
}
