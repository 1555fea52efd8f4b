package io.rvi.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.LogRecord;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class TailTest {
  /** A log whose record count the test controls. */
  private static final class CountedLog implements ReplicatedLog {
    private final LogException outOfRange =
        new NotCommittedException(ErrorCode.OFFSET_OUT_OF_RANGE, "deleted");
    private volatile long highWatermark;
    private volatile long start;

    @Override
    public String topic() {
      return "counted";
    }

    @Override
    public int partition() {
      return 0;
    }

    @Override
    public CompletableFuture<Appended> append(byte[] payload) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Batch> read(long fromOffset, int maxBytes, Consistency consistency) {
      long end = highWatermark;
      if (fromOffset < start) {
        return CompletableFuture.failedFuture(outOfRange);
      }
      List<LogRecord> records = new ArrayList<>();
      for (long offset = fromOffset; offset < end; offset++) {
        records.add(new LogRecord(offset, new byte[0]));
      }
      return CompletableFuture.completedFuture(new Batch(fromOffset, records, end));
    }

    @Override
    public CompletableFuture<Long> highWatermark(Consistency consistency) {
      return CompletableFuture.completedFuture(highWatermark);
    }

    @Override
    public CompletableFuture<Long> startOffset() {
      return CompletableFuture.completedFuture(start);
    }
  }

  private final CountedLog log = new CountedLog();

  @Test
  void shouldTellOfARecordOnlyOnceItCanBeRead() throws Exception {
    log.highWatermark = 5;
    try (Tail tail = new Tail(log, 2)) {
      CompletableFuture<Void> there = tail.read(4);
      CompletableFuture<Void> notYet = tail.read(5);

      there.get();
      assertThat(notYet).isNotDone();
      log.highWatermark = 6;
      notYet.get();
      assertThat(tail.read(3)).isDone();
    }
  }

  @Test
  void shouldSkipDeletedRecordsAndFailTheirReads() throws Exception {
    try (Tail tail = new Tail(log, 0)) {
      CompletableFuture<Void> deleted = tail.read(2);
      CompletableFuture<Void> kept = tail.read(3);

      log.start = 3;
      log.highWatermark = 4;

      kept.get();
      assertThatThrownBy(deleted::join).hasCause(log.outOfRange);
      assertThatThrownBy(tail.read(1)::join).hasCause(log.outOfRange);
      assertThat(tail.read(3)).isCompleted();
    }
  }

  @Test
  void shouldStartOperationsOfABurstAtOnce() {
    Arrivals.Schedule schedule = new Arrivals.Bursts(1_000, 3).schedule();

    assertThat(List.of(1, 2, 3, 4, 5, 6, 7).stream().map(i -> schedule.nextNs()).toList())
        .containsExactly(0L, 0L, 0L, 3_000_000L, 3_000_000L, 3_000_000L, 6_000_000L);
  }
}
