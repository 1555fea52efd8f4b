package io.rvi.bench.host;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FlushChargesTest {
  private final FlushCharges charges = new FlushCharges();

  @TempDir private Path temp;

  @Test
  void shouldCommitOnlyWhenTheSizeChanges() throws IOException {
    Path log = temp.resolve("log");
    try (FileChannel file = FileChannel.open(log, CREATE, WRITE)) {
      file.write(ByteBuffer.allocate(100));
      assertThat(charges.charge(file, log.toString(), false)).as("new").isEqualTo(2);
      assertThat(charges.charge(file, log.toString(), false)).as("clean").isEqualTo(1);
      file.write(ByteBuffer.allocate(50), 50);
      touch(log);
      assertThat(charges.charge(file, log.toString(), false)).as("overwritten").isEqualTo(1);
      file.write(ByteBuffer.allocate(51), 50);
      assertThat(charges.charge(file, log.toString(), false)).as("grown").isEqualTo(2);
      file.truncate(10);
      assertThat(charges.charge(file, log.toString(), false)).as("truncated").isEqualTo(2);
    }
  }

  @Test
  void shouldCommitTheTimeOfAnOverwrittenFileWithItsMetadata() throws IOException {
    Path log = temp.resolve("log");
    try (FileChannel file = FileChannel.open(log, CREATE, WRITE)) {
      assertThat(charges.charge(file, log.toString(), true)).isEqualTo(2);
      touch(log);
      assertThat(charges.charge(file, log.toString(), true)).isEqualTo(2);
      assertThat(charges.charge(file, log.toString(), true)).isEqualTo(1);
    }
  }

  @Test
  void shouldLetACommitCoverOnlyTheFilesOfItsDirectory() throws IOException {
    Path index = temp.resolve("index");
    Path otherNode = Files.createDirectory(temp.resolve("other"));
    assertThat(sync(index, true)).isEqualTo(2);

    touch(index);
    assertThat(sync(temp.resolve("log"), true)).isEqualTo(2);
    assertThat(sync(index, true)).isEqualTo(1);

    touch(index);
    assertThat(sync(otherNode.resolve("log"), true)).isEqualTo(2);
    assertThat(sync(index, true)).isEqualTo(2);
  }

  @Test
  void shouldCommitANewFileOfTheSameNameAndSize() throws IOException {
    Path draft = temp.resolve("checkpoint.tmp");
    assertThat(sync(draft, false)).isEqualTo(2);
    Files.move(draft, temp.resolve("checkpoint"));
    touch(Files.createFile(draft));

    assertThat(sync(draft, false)).isEqualTo(2);
  }

  @Test
  void shouldChargeAnUnlinkedFileLikeAnyOther() throws IOException {
    Path ring = temp.resolve("ring");
    try (FileChannel file = FileChannel.open(ring, CREATE, WRITE)) {
      Files.delete(ring);

      assertThat(charges.charge(file, ring.toString(), false)).isEqualTo(2);
      assertThat(charges.charge(file, ring.toString(), false)).isEqualTo(1);
    }
  }

  @Test
  void shouldForgetFilesRatherThanGrowWithoutLimit() throws IOException {
    try (FileChannel file = FileChannel.open(temp.resolve("log"), CREATE, WRITE)) {
      for (int i = 0; i < FlushCharges.FILES_MAX; i++) {
        assertThat(charges.charge(file, "segment-" + i, false)).isEqualTo(2);
      }

      assertThat(charges.charge(file, "segment-0", false)).isEqualTo(2);
      assertThat(charges.charge(file, "segment-0", false)).isEqualTo(1);
    }
  }

  private int sync(Path path, boolean includesMetadata) throws IOException {
    try (FileChannel file = FileChannel.open(path, CREATE, WRITE)) {
      return charges.charge(file, path.toString(), includesMetadata);
    }
  }

  /** Dates the file after all earlier commits, which the kernel's coarse clock might not. */
  private static void touch(Path file) throws IOException {
    Instant before = Instant.now();
    while (!Instant.now().isAfter(before.plusNanos(1_000))) {
      Thread.onSpinWait();
    }
    Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
  }
}
