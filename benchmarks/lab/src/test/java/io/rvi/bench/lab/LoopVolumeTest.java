package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.contract.OpenFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LoopVolumeTest {
  @TempDir Path directory;

  private Optional<LoopVolume> made = Optional.empty();

  @BeforeEach
  void create() throws IOException {
    Optional<String> unavailable = LoopVolume.unavailable(directory);
    assumeTrue(unavailable.isEmpty(), () -> unavailable.orElse(""));
    made = Optional.of(LoopVolume.create(directory.toRealPath().resolve("disk"), 64));
  }

  @AfterEach
  void remove() throws IOException {
    made.ifPresent(LoopVolume::remove);
    assertThat(Mounts.under(directory)).isEmpty();
  }

  private LoopVolume volume() {
    return made.orElseThrow();
  }

  @Test
  void shouldLeaveNoMountWhereItsDirectoryIsNamedRelatively() throws IOException {
    Path real = directory.toRealPath();
    Path relative = Path.of("").toRealPath().relativize(real);

    LoopVolume.create(relative.resolve("other"), 8).remove();

    assertThat(Mounts.under(relative)).containsExactly(volume().mountPoint());
    assertThat(relative.resolve("other")).doesNotExist();
  }

  @Test
  void shouldWaitForAnotherProcessToLeaveTheMount() throws IOException {
    Process visitor =
        new ProcessBuilder("sleep", "1").directory(volume().mountPoint().toFile()).start();

    volume().remove();

    assertThat(visitor.onExit().join().exitValue()).isZero();
    assertThat(Mounts.under(directory)).isEmpty();
  }

  @Test
  void shouldSeeAFileThatThisProcessLeavesOpen() throws IOException {
    Path file = Files.createFile(volume().mountPoint().resolve("held"));
    try (FileChannel held = FileChannel.open(file)) {
      assertThat(held.isOpen()).isTrue();
      assertThat(OpenFiles.under(volume().mountPoint())).containsExactly(file.toString());
    }
  }

  @Test
  void shouldLoseExactlyTheUnflushedBytesInAPowerLoss() throws Exception {
    // given a file whose first half was synced to the device, and a file that was never synced
    Path file = volume().mountPoint().resolve("synced");
    append(file, 1_000, true);
    append(file, 1_000, false);
    append(volume().mountPoint().resolve("unsynced"), 1_000, false);

    // when power is lost
    volume().fail();
    volume().remount();

    // then only what was flushed is there
    assertThat(Files.size(file)).isEqualTo(1_000);
    assertThat(volume().mountPoint().resolve("unsynced")).doesNotExist();
  }

  @Test
  void shouldFailWritesUntilItIsRemounted() throws Exception {
    Path file = volume().mountPoint().resolve("file");
    append(file, 1_000, true);

    volume().fail();

    assertThatThrownBy(() -> append(file, 1_000, true)).isInstanceOf(IOException.class);
    volume().remount();
    append(file, 1_000, true);
    assertThat(Files.size(file)).isEqualTo(2_000);
  }

  @Test
  void shouldStallWritesWhileFrozen() throws Exception {
    Path file = volume().mountPoint().resolve("file");
    append(file, 1_000, true);

    volume().freeze();
    CompletableFuture<Void> write =
        CompletableFuture.runAsync(
            () -> {
              try {
                append(file, 1_000, true);
              } catch (IOException e) {
                throw new IllegalStateException(e);
              }
            });

    assertThatThrownBy(() -> write.get(300, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    volume().thaw();
    write.get();
    assertThat(Files.size(file)).isEqualTo(2_000);
  }

  @Test
  void shouldRefuseBytesWhenFullAndTakeThemAgainAfterwards() throws Exception {
    Path file = volume().mountPoint().resolve("file");

    volume().fill();

    assertThat(volume().freeBytes()).isZero();
    assertThatThrownBy(() -> append(file, 100_000, true)).isInstanceOf(IOException.class);
    volume().unfill();
    append(file, 100_000, true);
  }

  @Test
  void shouldStayFreeThroughAPowerLossOnceUnfilled() throws Exception {
    // given a full disk whose state has been synced to the device
    volume().fill();
    sync(volume().mountPoint());

    // when its space is freed and power is lost immediately
    volume().unfill();
    volume().fail();
    volume().remount();

    // then it has free space
    append(volume().mountPoint().resolve("file"), 100_000, true);
  }

  private static void sync(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    }
  }

  private static void append(Path file, int bytes, boolean sync) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      ByteBuffer payload = ByteBuffer.allocate(bytes);
      while (payload.hasRemaining()) {
        channel.write(payload);
      }
      if (sync) {
        channel.force(true);
      }
    }
  }
}
