package io.rvi.isr.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.isr.batch.BatchWriter;
import io.rvi.isr.log.Disk;
import io.rvi.isr.log.DiskFile;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.LogListener;
import io.rvi.isr.log.LogPlace;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.log.PartitionLog;
import io.rvi.isr.log.RealDisk;
import io.rvi.spi.BackendCommand;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DumpLogCommandTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  @TempDir Path temp;

  @Test
  void shouldBeFoundByItsService() {
    assertThat(ServiceLoader.load(BackendCommand.class))
        .extracting(BackendCommand::name)
        .contains("dump-log");
  }

  @Test
  void shouldNameADirectoryThatIsNone() {
    int code = run(temp.resolve("nowhere").toString());

    assertThat(code).isEqualTo(BackendCommand.USAGE);
    assertThat(err.toString(UTF_8)).contains("nowhere is not a directory");
  }

  @Test
  void shouldNameADirectoryWithoutSegments() {
    assertThat(run(temp.toString())).isEqualTo(BackendCommand.USAGE);
    assertThat(err.toString(UTF_8)).contains(temp + " holds no segment");
  }

  @Test
  void shouldAskForADirectory() {
    assertThat(run()).isEqualTo(BackendCommand.USAGE);
    assertThat(err.toString(UTF_8)).contains("usage: rvi dump-log");
  }

  @Test
  void shouldFailOnASegmentThatIsNone() throws IOException {
    Files.writeString(
        temp.resolve("00000000000000000000.log"), "not a segment but text\n".repeat(500));

    assertThat(run(temp.toString())).isNotEqualTo(BackendCommand.FINE);
  }

  /** A dump must not write, because the directory may be evidence or belong to a running node. */
  @Test
  void shouldReadOnADiskThatNeitherMakesNorChangesAFile() throws Exception {
    Disk disk = RealDisk.toRead();
    Path absent = temp.resolve("absent");
    Path there = Files.writeString(temp.resolve("there"), "text");

    assertThatThrownBy(() -> disk.open(absent)).isInstanceOf(NoSuchFileException.class);
    assertThat(absent).doesNotExist();
    try (DiskFile file = disk.open(there)) {
      assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 0))
          .isInstanceOf(NonWritableChannelException.class);
    }
  }

  @Test
  void shouldNameTheFirstDamageAlsoWhenAWholeFileIsMissing() throws Exception {
    // given
    PartitionLog log =
        PartitionLog.open(
            new LogPlace(
                new RealDisk(), temp, new LogSettings(1 << 10, 256), Runnable::run, Runnable::run),
            false,
            new Unheard());
    for (int i = 0; i < 60; i++) {
      log.appendAsLeader(batch(i), 3, 1_000);
    }
    log.close();
    assertThat(run(temp.toString())).isEqualTo(BackendCommand.FINE);
    assertThat(out.toString(UTF_8))
        .contains("high-watermark 0")
        .contains("offsets 59..59, epoch 3");

    // when
    List<Path> segments;
    try (Stream<Path> files = Files.list(temp)) {
      segments = files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
    Files.delete(segments.get(1));

    // then
    out.reset();
    assertThat(run(temp.toString())).isEqualTo(8);
    assertThat(out.toString(UTF_8)).contains("first damage: " + segments.get(2));
  }

  private static ByteBuffer batch(int sequence) {
    ByteBuffer buffer = ByteBuffer.allocate(200);
    BatchWriter writer = new BatchWriter(buffer);
    writer.add(new byte[100]);
    writer.finish(7, 0, sequence);
    return buffer.flip();
  }

  private static final class Unheard implements LogListener {
    @Override
    public void flushed(long durableOffset) {}

    @Override
    public void failed(LogFailure failure) {}
  }

  private int run(String... arguments) {
    return new DumpLogCommand()
        .run(
            List.of(arguments),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
  }
}
