package io.rvi.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.rvi.raft.storage.Snapshot;
import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import io.rvi.raft.wire.ReadReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a snapshot is equivalent to the entries that it replaces, and that its format is
 * stable.
 */
final class SnapshotTest {
  private static final Snapshot SAMPLE = sample(7, 5);

  /** A snapshot in format version 1. Every later release must be able to read it. */
  private static final String VERSION_1 =
      "01000000000000000200000000000000090000000000000007000000060802100522000000000200"
          + "00000000000001000000000000000000000000000000020000000000000005000000010000000000"
          + "00000300000000000000040000000000000007000000010000000000000006000000000000000700"
          + "0000000000000629518586";

  /** {@link #SAMPLE} in format version 2. */
  private static final String VERSION_2 =
      "02000000000000000200000000000000090000000000000007000000060802100522000000000200"
          + "00000000000001000000000000000000000000000000020000000000000005000000010000000000"
          + "00000300000000000000040000000000000007000000000000000700000001000000000000000600"
          + "0000000000000700000000000000060000000000000005046a7592";

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  void shouldGiveTheSameRepliesAsAReplicaThatHasAppliedTheWholeLog(long seed) throws IOException {
    Random random = new Random(seed);
    RecordOrder whole = new RecordOrder();
    Optional<Snapshot> snapshot = Optional.empty();
    List<AppendRequest> sent = new ArrayList<>();
    long[] next = new long[5];
    long index = 0;
    for (long term = 1; term <= 20; term++) {
      SnapshotBuilder builder = new SnapshotBuilder(snapshot);
      RecordOrder restarted = new RecordOrder();
      snapshot.ifPresent(restarted::restore);
      builder.add(configuration(term, index++));
      for (int i = random.nextInt(20); i >= 0; i--) {
        int producer = random.nextInt(next.length);
        int count = 1 + random.nextInt(3);
        boolean retries = !sent.isEmpty() && random.nextInt(3) == 0;
        AppendRequest batch =
            retries
                ? sent.get(Math.max(0, sent.size() - 1 - random.nextInt(20)))
                : batch(producer, next[producer], count);
        next[producer] += retries ? 0 : count;
        sent.add(batch);
        builder.add(entry(term, index, batch));
        AppendReply expected = whole.apply(batch, term, index);
        assertThat(restarted.apply(batch, term, index++)).as("seed %d", seed).isEqualTo(expected);
      }
      snapshot = Optional.of(Snapshot.parse(builder.build().encode()));
      assertThat(snapshot.get().last()).isEqualTo(TermIndex.valueOf(term, index - 1));
      assertThat(snapshot.get().startOffset()).isEqualTo(whole.end());
      assertThat(snapshot.get().producers()).isEqualTo(whole.producers());
      assertThat(snapshot.get().configuration().getTerm()).isEqualTo(term);
    }
  }

  @Test
  void shouldRememberOnlyTheNewestTerms() {
    SnapshotBuilder builder = new SnapshotBuilder(Optional.empty());
    for (int index = 0; index <= SnapshotBuilder.TERMS_MAX; index++) {
      builder.add(configuration(index + 1, index));
    }

    Snapshot snapshot = builder.build();

    assertThat(snapshot.entryAt(0)).isNull();
    assertThat(snapshot.entryAt(1)).isEqualTo(TermIndex.valueOf(2, 1));
    assertThat(snapshot.entryAt(snapshot.index())).isEqualTo(snapshot.last());
    assertThat(snapshot.entryAt(snapshot.index() + 1)).isNull();
  }

  @Test
  void shouldReadVersion1() throws IOException {
    assertThat(Snapshot.parse(HexFormat.of().parseHex(VERSION_1))).isEqualTo(sample(0, 0));
  }

  @Test
  void shouldReadAndWriteVersion2() throws IOException {
    assertThat(HexFormat.of().formatHex(SAMPLE.encode())).isEqualTo(VERSION_2);
    assertThat(Snapshot.parse(HexFormat.of().parseHex(VERSION_2))).isEqualTo(SAMPLE);
  }

  /** One replica has the whole log, and the other restarts from a snapshot after every phase. */
  @Test
  void shouldForgetTheSameProducersAsAReplicaThatHasAppliedTheWholeLog() throws IOException {
    int many = ProducerTable.PRODUCERS_MAX;
    Replicas replicas = new Replicas();

    // An earlier release stored the retry of a forgotten producer again, and so must its replay.
    for (int producer = 0; producer <= many; producer++) {
      replicas.apply(version1(producer));
    }
    replicas.restart();
    assertThat(replicas.apply(version1(0))).isEqualTo(stored(many + 1));
    assertThat(replicas.restart().forgottenEnd()).as("which version 1 cannot hold").isZero();

    // New producers evict the old ones, and then each other.
    long first = many + 2L;
    for (int i = 0; i < many; i++) {
      assertThat(replicas.apply(version2(many + 1 + i, 0))).isEqualTo(stored(first + i));
    }
    replicas.restart();
    assertThat(replicas.apply(version2(-1, 0))).isEqualTo(stored(first + many));
    long end = first + many + 1;
    AppendReply refusal = new AppendReply(AppendReply.Verdict.UNKNOWN_PRODUCER, end, 1);
    assertThat(replicas.apply(version2(many + 1, first))).isEqualTo(refusal);
    replicas.restart();
    assertThat(replicas.apply(version2(many + 1, first))).isEqualTo(refusal);
    assertThat(replicas.apply(version2(-2, first + 1))).isEqualTo(stored(end));
  }

  @Test
  void shouldReadTheRecordsOfBatchesOfBothVersions() {
    ByteString body = ByteString.fromHex("000000012a");

    assertThat(AppendRequest.parse(version1(5)))
        .isEqualTo(new AppendRequest(new UUID(0, 5), 0, 0, AppendRequest.NO_OFFSET_MIN, 1, body));
    assertThat(AppendRequest.parse(version2(5, 6)))
        .isEqualTo(new AppendRequest(new UUID(0, 5), 0, 0, 6, 1, body));
  }

  @Test
  void shouldRefuseEveryFlippedBitAndEveryPrefix() {
    byte[] intact = SAMPLE.encode();
    for (int bit = 0; bit < 8 * intact.length; bit++) {
      byte[] flipped = intact.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      byte[] prefix = Arrays.copyOf(intact, bit / 8);

      assertThatIOException().isThrownBy(() -> Snapshot.parse(flipped));
      assertThatIOException().isThrownBy(() -> Snapshot.parse(prefix));
    }
  }

  @Test
  void shouldCarryTheStartOffsetInARefusal() {
    ReadReply refusal = new ReadReply(ReadReply.Verdict.OUT_OF_RANGE, 9, List.of(), "", 7);

    assertThat(ReadReply.parse(refusal.encode())).isEqualTo(refusal);
  }

  /** Two replicas that must give the same replies, although only one has the whole log. */
  private static final class Replicas {
    private final RecordOrder whole = new RecordOrder();
    private RecordOrder restarted = new RecordOrder();
    private SnapshotBuilder builder = new SnapshotBuilder(Optional.empty());
    private long index;

    Replicas() {
      builder.add(configuration(1, index));
    }

    AppendReply apply(ByteString content) {
      builder.add(entry(1, ++index, content));
      AppendReply reply = whole.apply(AppendRequest.parse(content), 1, index);
      assertThat(restarted.apply(AppendRequest.parse(content), 1, index)).isEqualTo(reply);
      return reply;
    }

    Snapshot restart() throws IOException {
      Snapshot snapshot = Snapshot.parse(builder.build().encode());
      builder = new SnapshotBuilder(Optional.of(snapshot));
      restarted = new RecordOrder();
      restarted.restore(snapshot);
      return snapshot;
    }
  }

  private static Snapshot sample(long endOffset, long forgottenEnd) {
    List<Snapshot.Batch> unsettled = List.of(new Snapshot.Batch(6, 7, 6));
    return new Snapshot(
        TermIndex.valueOf(2, 9),
        7,
        configuration(2, 5),
        List.of(TermIndex.valueOf(1, 0), TermIndex.valueOf(2, 5)),
        List.of(new Snapshot.Producer(new UUID(3, 4), 7, endOffset, unsettled)),
        forgottenEnd);
  }

  /** A producer's first batch as earlier releases stored it. Its record is the byte 42. */
  private static ByteString version1(long producer) {
    return ByteString.fromHex("01%016x%016x%032x00000001000000012a".formatted(0, producer, 0));
  }

  /** The same batch in format version 2. */
  private static ByteString version2(long producer, long offsetMin) {
    return ByteString.fromHex(
        "02%016x%016x%032x%016x00000001000000012a".formatted(0, producer, 0, offsetMin));
  }

  private static AppendReply stored(long offset) {
    return new AppendReply(AppendReply.Verdict.STORED, offset, 1);
  }

  private static AppendRequest batch(int producer, long first, int count) {
    return AppendRequest.parse(
        AppendRequest.encode(
            new UUID(0, producer),
            first,
            Math.max(0, first - 4),
            0,
            Collections.nCopies(count, new byte[0])));
  }

  private static LogEntryProto entry(long term, long index, AppendRequest batch) {
    return entry(
        term,
        index,
        AppendRequest.encode(
            batch.producer(),
            batch.firstSequence(),
            batch.floor(),
            batch.offsetMin(),
            Collections.nCopies(batch.count(), new byte[0])));
  }

  private static LogEntryProto entry(long term, long index, ByteString content) {
    LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
    entry.getStateMachineLogEntryBuilder().setLogData(content);
    return entry.build();
  }

  private static LogEntryProto configuration(long term, long index) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setConfigurationEntry(RaftConfigurationProto.getDefaultInstance())
        .build();
  }
}
