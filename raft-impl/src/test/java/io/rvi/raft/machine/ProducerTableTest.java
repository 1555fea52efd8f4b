package io.rvi.raft.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.wire.AppendReply;
import io.rvi.raft.wire.AppendRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ProducerTableTest {
  private static final UUID PRODUCER = new UUID(1, 2);

  private final ProducerTable table = new ProducerTable();

  @Test
  void shouldFindTheFirstOffsetOfABatchSentAgain() {
    // given
    AppendRequest batch = batch(0, 0, 3);
    assertThat(table.check(batch)).isEqualTo(ProducerTable.Verdict.NEW);
    table.stored(batch, 17);

    // when, then
    assertThat(table.check(batch)).isEqualTo(ProducerTable.Verdict.DUPLICATE);
    assertThat(table.offsetOf(batch)).isEqualTo(17);
  }

  @Test
  void shouldRefuseABatchThatOvertookTheOneBeforeIt() {
    assertThat(table.check(batch(3, 0, 1))).isEqualTo(ProducerTable.Verdict.OUT_OF_SEQUENCE);
    assertThat(table.check(batch(0, 0, 3))).isEqualTo(ProducerTable.Verdict.NEW);
  }

  @Test
  void shouldStoreABatchBehindOneThatWasGivenUp() {
    // given that the producer abandoned batch 0..2, which was never stored
    AppendRequest next = batch(3, 3, 1);

    // when the next batch is stored, then the abandoned batch can no longer be stored
    assertThat(table.check(next)).isEqualTo(ProducerTable.Verdict.NEW);
    table.stored(next, 0);
    assertThat(table.check(batch(0, 0, 3))).isEqualTo(ProducerTable.Verdict.SETTLED);
  }

  @Test
  void shouldForgetTheProducerThatAppendedLongestAgoAndRefuseWhatItMayHaveStored() {
    // given a full table, which has forgotten nobody
    store(batch(0, 0, 2), 0);
    store(batch(2, 2, 1), 2);
    for (int i = 1; i < ProducerTable.PRODUCERS_MAX; i++) {
      store(firstOf(i, 0), 2 + i);
    }

    // when
    store(firstOf(0, 0), 2 + ProducerTable.PRODUCERS_MAX);

    // then
    assertThat(table.size()).isEqualTo(ProducerTable.PRODUCERS_MAX);
    assertThat(table.check(batch(0, 0, 2))).isEqualTo(ProducerTable.Verdict.UNKNOWN_PRODUCER);
    assertThat(table.check(batch(2, 2, 2, 1))).isEqualTo(ProducerTable.Verdict.UNKNOWN_PRODUCER);
    assertThat(table.check(firstOf(1, 0))).isEqualTo(ProducerTable.Verdict.DUPLICATE);
    assertThat(table.check(firstOf(-1, 3))).isEqualTo(ProducerTable.Verdict.NEW);
  }

  @Test
  void shouldRefuseADelayedBatchOfAForgottenProducerThatHasReturned() {
    // given
    AppendRequest delayed = batch(0, 0, 1);
    store(delayed, 0);
    int end = 1;
    while (end <= ProducerTable.PRODUCERS_MAX) {
      store(firstOf(end, end), end);
      end++;
    }

    // when the producer gets a row without a stored batch, then
    assertThat(table.check(batch(2, 1, end, 1))).isEqualTo(ProducerTable.Verdict.OUT_OF_SEQUENCE);
    assertThat(table.check(delayed)).isEqualTo(ProducerTable.Verdict.UNKNOWN_PRODUCER);

    // when it stores a batch, then
    store(batch(1, 1, end, 1), end);
    assertThat(table.check(delayed)).isEqualTo(ProducerTable.Verdict.SETTLED);
  }

  /** The producer keeps resending its window, and the log holds reordered and repeated batches. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
  void shouldStoreEachBatchOnceAndInOrderWhateverTheLogHolds(long seed) {
    // given
    Random random = new Random(seed);
    RecordOrder order = new RecordOrder();
    int batches = 50;
    List<Long> storedFirst = new ArrayList<>();
    long[] offsetOf = new long[batches];
    Arrays.fill(offsetOf, -1);
    long logIndex = 0;

    // when
    int settled = 0;
    while (settled < batches) {
      List<Integer> sends = new ArrayList<>();
      for (int b = settled; b < Math.min(batches, settled + 5); b++) {
        sends.add(b);
        if (random.nextBoolean()) {
          sends.add(b);
        }
      }
      if (random.nextInt(3) == 0) {
        Collections.shuffle(sends, random);
      }
      for (int b : sends) {
        AppendReply reply = order.apply(batch(2L * b, 2L * settled, 2), 1, logIndex++);
        if (reply.verdict() == AppendReply.Verdict.STORED) {
          if (offsetOf[b] < 0) {
            storedFirst.add((long) b);
            offsetOf[b] = reply.baseOffset();
          }
          assertThat(reply.baseOffset()).as("seed %d batch %d", seed, b).isEqualTo(offsetOf[b]);
        }
      }
      while (settled < batches && offsetOf[settled] >= 0) {
        settled++;
      }
    }

    // then
    assertThat(storedFirst).as("seed %d", seed).isSorted().hasSize(batches);
    assertThat(order.end()).as("seed %d", seed).isEqualTo(2L * batches);
  }

  private static AppendRequest batch(long first, long floor, int count) {
    return batch(first, floor, 0, count);
  }

  private static AppendRequest batch(long first, long floor, long offsetMin, int count) {
    return new AppendRequest(PRODUCER, first, floor, offsetMin, count, ByteString.EMPTY);
  }

  /** The first batch of another producer. */
  private static AppendRequest firstOf(int producer, long offsetMin) {
    return new AppendRequest(new UUID(9, producer), 0, 0, offsetMin, 1, ByteString.EMPTY);
  }

  private void store(AppendRequest batch, long offset) {
    assertThat(table.check(batch)).isEqualTo(ProducerTable.Verdict.NEW);
    table.stored(batch, offset);
  }
}
