package io.rvi.raft;

import static io.rvi.raft.ScriptedGroup.entries;
import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.raft.ratis.EntryReader;
import io.rvi.raft.storage.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.ClientInvocationId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a follower keeps in memory of a log of many segments, and reads of the rest. */
@Tag("slow")
final class EntryCacheTest {
  private static final int ENTRIES = 400;
  private static final int SEGMENT_BYTES = 256 << 10;
  private static final ClientId CLIENT = ClientId.randomId();

  private final Random random = new Random(1);
  private final List<LogEntryProto> sent = new ArrayList<>();
  private final Disk disk = new Disk();
  private ScriptedGroup group;
  private RaftServer.Division follower;

  @BeforeEach
  void fillTheLog(@TempDir Path root) throws IOException {
    group = new ScriptedGroup(root);
    group.set("raft.server.log.segment.size.max", SEGMENT_BYTES + "B");
    group.set("raft.server.retrycache.expirytime", "600s");
    group.set("flush", "none");
    group.set("failureDetection", "5min");
    follower = group.start(1, disk, 1, 2, 3);
    for (int index = 0; index < ENTRIES; index++) {
      // Some entries are larger than a block of the reader, and many share one.
      byte[] payload = new byte[random.nextInt(index % 10 == 0 ? 150_000 : 2_000)];
      random.nextBytes(payload);
      var request = entries(1, 1, index, index + 1);
      request
          .getEntriesBuilder(0)
          .getStateMachineLogEntryBuilder()
          .setClientId(CLIENT.toByteString())
          .setCallId(index)
          .setLogData(ByteString.copyFrom(payload));
      sent.add(request.getEntries(0));
      assertThat(group.send(1, request).join()).isEqualTo(index);
    }
  }

  @AfterEach
  void closeGroup() throws IOException {
    disk.flush.complete(null);
    disk.truncation.complete(null);
    group.close();
  }

  private long cachedBytes() {
    EntryReader reader = new EntryReader(follower.getRaftLog());
    return sent.stream()
        .filter(entry -> reader.cached(entry.getIndex()) != null)
        .mapToLong(LogEntryProto::getSerializedSize)
        .sum();
  }

  @Test
  void shouldReadEveryEntryInAnyOrderWithoutCachingIt() throws IOException {
    long before = cachedBytes();
    List<LogEntryProto> shuffled = new ArrayList<>(sent);
    Collections.shuffle(shuffled, random);

    EntryReader reader = new EntryReader(follower.getRaftLog());
    for (List<LogEntryProto> order : List.of(sent, shuffled)) {
      for (LogEntryProto entry : order) {
        assertThat(reader.get(entry.getIndex())).isEqualTo(entry);
        assertThat(cachedBytes()).isEqualTo(before);
      }
    }

    assertThat(before).isBetween(1L, (long) SEGMENT_BYTES);
    assertThat(reader.get(ENTRIES)).isNull();
  }

  @Test
  void shouldKeepFewEntriesAndRepliesAfterApplyingTheWholeLog() {
    var unused = group.send(1, entries(1, 1, ENTRIES, ENTRIES).setLeaderCommit(ENTRIES - 1));
    await("the log to be applied", () -> follower.getInfo().getLastAppliedIndex() == ENTRIES - 1);

    assertThat(cachedBytes()).isBetween(1L, (long) SEGMENT_BYTES);
    assertThat(LongStream.range(0, ENTRIES).mapToObj(id -> ClientInvocationId.valueOf(CLIENT, id)))
        .filteredOn(id -> follower.getRetryCache().getIfPresent(id) != null)
        .hasSizeBetween(1, 128);
  }

  @Test
  void shouldReadTheSegmentOfACutBeforeItsFileHasBeenRenamed() throws IOException {
    RaftLog log = follower.getRaftLog();
    long cut = oldSegment().firstIndex() + 1;
    disk.flush = new CompletableFuture<>();
    var unused = log.append(entries(1, 1, ENTRIES, ENTRIES + 1).getEntriesList());

    unused = log.append(entries(2, 1, cut, cut + 1).getEntriesList());

    assertThat(log.getNextIndex()).isEqualTo(cut + 1);
    assertThat(log.get(cut - 1)).isEqualTo(sent.get((int) cut - 1));
  }

  /** Until the cut is made, the flush index is above the entries that replace the removed ones. */
  @Test
  void shouldKeepEveryEntryThatIsNotWrittenYet() throws IOException {
    RaftLog log = follower.getRaftLog();
    Path firstFile = segments().get(0).path();
    CompletableFuture<Void> first = new CompletableFuture<>();
    disk.flush = first;
    disk.truncation = new CompletableFuture<>();
    CompletableFuture<Long> before =
        log.appendEntry(sent.get(0).toBuilder().setIndex(ENTRIES).build());
    List<LogEntryProto> replacing =
        sent.subList(1, ENTRIES).stream().map(old -> old.toBuilder().setTerm(2).build()).toList();
    List<CompletableFuture<Long>> written = log.append(replacing);
    first.complete(null);
    before.join();
    await("the cut to begin", () -> !Files.exists(firstFile));

    assertThat(replacing)
        .allMatch(entry -> entry.equals(new EntryReader(log).cached(entry.getIndex())));

    disk.truncation.complete(null);
    written.forEach(CompletableFuture::join);
    await("the cache to shrink", () -> cachedBytes() <= SEGMENT_BYTES);
  }

  private SegmentFile oldSegment() throws IOException {
    return segments().get(2);
  }

  private List<SegmentFile> segments() throws IOException {
    return SegmentFile.of(follower.getRaftStorage().getStorageDir().getRoot().toPath());
  }

  @Test
  void shouldReportADamagedEntry() throws IOException {
    SegmentFile segment = oldSegment();
    byte[] bytes = Files.readAllBytes(segment.path());
    bytes[30] ^= 1;
    Files.write(segment.path(), bytes);

    assertThatThrownBy(() -> new EntryReader(follower.getRaftLog()).get(segment.firstIndex()))
        .isInstanceOf(RaftLogIOException.class);
  }
}
