package io.rvi.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rvi.raft.Waits;
import io.rvi.raft.storage.SegmentFile;
import io.rvi.raft.storage.UnsyncedSegments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.IOUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes real segments, whose background syncs run only when a test lets them. */
final class SegmentWriterTest {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int PREALLOCATED_BYTES = 16 << 10;

  private final Random random = new Random(1);
  private final Queue<Runnable> pending = new ConcurrentLinkedQueue<>();
  @TempDir private Path home;
  private SegmentSyncs syncs;

  @BeforeEach
  void createDirectory() throws IOException {
    Files.createDirectory(home.resolve("current"));
    syncs = new SegmentSyncs(new UnsyncedSegments(home), pending::add);
  }

  @ParameterizedTest
  @CsvSource({"true, 200", "true, 60000", "false, 200", "false, 60000"})
  void shouldWriteTheSameBytesAsRatis(boolean fsync, int bytesMax) throws IOException {
    Path expected = home.resolve("expected");
    try (var ours = begin(0, fsync);
        var ratis =
            new SegmentedRaftLogOutputStream(expected.toFile(), false, 1 << 30, 0, buffer())) {
      for (int index = 0; index < 200; index++) {
        LogEntryProto entry = entry(index, random.nextInt(bytesMax));
        ours.write(entry);
        ratis.write(entry);
        if (random.nextInt(4) == 0) {
          ours.flush();
        }
      }
    }

    assertThat(SegmentFile.inProgress(home, 0).path()).hasSameBinaryContentAs(expected);
  }

  @ParameterizedTest
  @CsvSource({"true, 100, 16384", "true, 2000, 0", "false, 100, 0"})
  void shouldWriteZerosOnlyAheadOfSmallSyncedWrites(boolean fsync, int bytes, int zeros)
      throws IOException {
    Path file = SegmentFile.inProgress(home, 0).path();
    long openBytes;
    try (var writer = begin(0, fsync)) {
      writer.write(entry(0, bytes));
      writer.flush();
      openBytes = Files.size(file);
    }

    assertThat(openBytes - Files.size(file)).isEqualTo(zeros);
  }

  @Test
  void shouldMarkAFullSegmentAsUnsyncedUntilItsSyncHasEnded() throws IOException {
    fill(0, false);
    fill(10, false);
    assertThat(markers()).containsExactly("unsynced-1-0");

    pending.remove().run();
    assertThat(markers()).containsExactly("unsynced-1-1");
    pending.remove().run();
    assertThat(markers()).containsExactly("unsynced-1-11");

    begin(20, false).close();
    assertThat(markers()).isEmpty();
  }

  @Test
  void shouldLeaveNothingToTheBackgroundWithFsync() throws IOException {
    fill(0, true);

    assertThat(pending).isEmpty();
    assertThat(markers()).isEmpty();
  }

  @Test
  void shouldSyncAtOnceIfTheMarkerCannotBeWritten() throws IOException {
    Files.createDirectory(home.resolve("current").resolve("unsynced-1-0"));

    fill(0, false);

    assertThat(pending).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, 4", "false, 1"})
  void shouldMakeTheWriterWaitAtTheBoundAndAtItsLastClose(boolean isFull, int before)
      throws Exception {
    for (int first = 0; first < before; first++) {
      fill(first, false);
    }
    SegmentWriter last = begin(before, false);
    if (isFull) {
      last.markFull();
    }
    Thread closer = new Thread(() -> IOUtils.cleanup(null, last));

    closer.start();
    Waits.await("the close to wait", () -> closer.getState() == Thread.State.WAITING);
    assertThat(pending).hasSize(before);

    pending.remove().run();
    closer.join();
    assertThat(pending).hasSize(isFull ? SegmentSyncs.PENDING_MAX : 0);
    pending.forEach(Runnable::run);
  }

  /** Ratis closes the stream from another thread if its writer has not ended after 3 s. */
  @Test
  void shouldLetASecondCloseWaitForTheWriterAndThenDoNothing() throws Exception {
    for (int first = 0; first < SegmentSyncs.PENDING_MAX; first++) {
      fill(first, false);
    }
    SegmentWriter last = begin(SegmentSyncs.PENDING_MAX, false);
    last.markFull();
    List<Thread> closers =
        Stream.generate(() -> new Thread(() -> IOUtils.cleanup(null, last))).limit(2).toList();
    for (Thread closer : closers) {
      closer.start();
      Waits.await("the close to wait", () -> closer.getState() != Thread.State.RUNNABLE);
    }

    for (int i = 0; i < SegmentSyncs.PENDING_MAX; i++) {
      pending.remove().run();
    }
    for (Thread closer : closers) {
      closer.join();
    }

    assertThat(pending).hasSize(1);
    pending.remove().run();
    syncs.finish();
  }

  /** Ratis frees the buffer's memory once it has closed the stream. */
  @Test
  void shouldRefuseAnEntryAfterTheClose() throws IOException {
    SegmentWriter writer = begin(0, false);
    writer.close();

    assertThatIOException().isThrownBy(() -> writer.write(entry(0, 10)));
  }

  @Test
  void shouldFailTheNextFlushAndKeepTheMarkerAfterAFailedSync() throws IOException {
    FileChannel broken = FileChannel.open(home);
    broken.close();
    assertThat(syncs.closeLater(broken, 0)).isTrue();
    fill(10, false);
    pending.forEach(Runnable::run);
    SegmentWriter next = begin(20, false);

    assertThatIOException().isThrownBy(next::flush).withMessageContaining(home.toString());
    assertThatIOException().isThrownBy(next::close);
    assertThat(markers()).containsExactly("unsynced-1-0");
  }

  @Test
  void shouldFailTheNextFlushAfterAFailedSyncOfTheDirectory() throws IOException {
    Path away = Files.move(home.resolve("current"), home.resolve("away"));
    syncs.syncNames();
    Files.move(away, home.resolve("current"));
    syncs.syncNames();

    SegmentWriter next = begin(0, true);

    assertThatIOException().isThrownBy(next::flush);
    assertThatIOException().isThrownBy(next::close);
  }

  private void fill(long first, boolean fsync) throws IOException {
    try (var writer = begin(first, fsync)) {
      writer.write(entry(first, 10));
      writer.flush();
      writer.markFull();
    }
  }

  private SegmentWriter begin(long first, boolean fsync) throws IOException {
    SegmentFile file = SegmentFile.inProgress(home, first);
    file.create();
    var policy = new SegmentWriter.Policy(fsync, 1 << 30, PREALLOCATED_BYTES);
    return new SegmentWriter(file, buffer(), policy, syncs);
  }

  private static ByteBuffer buffer() {
    return ByteBuffer.allocateDirect(BUFFER_BYTES);
  }

  private LogEntryProto entry(long index, int bytes) {
    byte[] payload = new byte[bytes];
    random.nextBytes(payload);
    var entry = LogEntryProto.newBuilder().setTerm(1).setIndex(index);
    entry.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFrom(payload));
    return entry.build();
  }

  private List<String> markers() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("current"))) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.startsWith("unsynced"))
          .toList();
    }
  }
}
