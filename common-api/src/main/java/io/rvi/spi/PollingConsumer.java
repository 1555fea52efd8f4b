package io.rvi.spi;

import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.LogException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.RequestFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A consumer built on a client's ordinary reads, for backends that do not support long polling.
 * While there are no records, it reads again every millisecond. It owns no thread or connection.
 *
 * <p>A poll returns as soon as any partition has records, and leaves the other reads to later
 * polls. Each partition has at most one read, in flight or finished, which bounds the memory.
 */
public final class PollingConsumer implements LogConsumer {
  private static final long POLL_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /**
   * The size limit of one read from a partition. A consumer that keeps up with the log stays below
   * this limit.
   */
  private static final int READ_BYTES_MAX = 1 << 20;

  private final LogClient client;
  private final String topic;
  private final CompletableFuture<Void> closing = new CompletableFuture<>();

  /** Gets a permit whenever a request of a cursor ends, to wake a poll. */
  private final Semaphore replies = new Semaphore(0);

  /** The cursors by partition number, or null until the number of partitions is known. */
  private @Nullable List<Cursor> cursors;

  /**
   * Creates a consumer positioned at the start of each partition.
   *
   * @param client performs the reads; closing the consumer leaves it open
   * @param topic the topic's name; an unknown topic is reported on first use
   */
  public PollingConsumer(LogClient client, String topic) {
    this.client = client;
    this.topic = topic;
  }

  @Override
  public List<ConsumedRecord> poll(Duration timeout) {
    long startNanos = System.nanoTime();
    long readDueNanos = startNanos;
    cursors().forEach(Cursor::beginPoll);
    while (true) {
      List<Cursor> all = cursors();
      replies.drainPermits();
      all.forEach(Cursor::settle);
      // Throw before any position advances, or the records that it passes would be lost.
      all.forEach(Cursor::throwIfOverdue);
      long nowNanos = System.nanoTime();
      if (all.stream().anyMatch(Cursor::hasRecords)) {
        return takeRecords(all);
      }
      if (all.stream().allMatch(Cursor::isChecked)) {
        all.forEach(Cursor::throwIfFailed);
        if (Duration.ofNanos(nowNanos - startNanos).compareTo(timeout) >= 0) {
          return List.of();
        }
      }
      if (nowNanos - readDueNanos >= 0) {
        all.forEach(Cursor::readIfIdle);
        readDueNanos = nowNanos + POLL_INTERVAL_NANOS;
      }
      awaitReply(readDueNanos - nowNanos);
    }
  }

  private static List<ConsumedRecord> takeRecords(List<Cursor> all) {
    List<ConsumedRecord> records = new ArrayList<>();
    all.forEach(cursor -> cursor.takeRecords(records));
    return records;
  }

  @Override
  public void seek(int partition, long offset) {
    cursor(partition).seek(offset);
  }

  @Override
  public long position(int partition) {
    return cursor(partition).position;
  }

  @Override
  public long lag(int partition) {
    Cursor cursor = cursor(partition);
    CompletableFuture<Long> start = cursor.log.startOffset();
    long highWatermark = await(cursor.log.highWatermark(Consistency.COMMITTED));
    return Math.max(0, highWatermark - Math.max(cursor.position, await(start)));
  }

  @Override
  public void close() {
    closing.complete(null);
  }

  private Cursor cursor(int partition) {
    List<Cursor> all = cursors();
    if (partition < 0 || partition >= all.size()) {
      throw new RequestFailedException(
          ErrorCode.UNKNOWN_PARTITION,
          "topic " + topic + " has partitions 0 to " + (all.size() - 1) + ", not " + partition);
    }
    return all.get(partition);
  }

  private List<Cursor> cursors() {
    if (closing.isDone()) {
      throw closed();
    }
    List<Cursor> known = cursors;
    if (known == null) {
      int partitions = await(client.describe(topic)).partitions().size();
      known = new ArrayList<>();
      for (int partition = 0; partition < partitions; partition++) {
        known.add(new Cursor(client.open(topic, partition)));
      }
      cursors = known;
    }
    return known;
  }

  /**
   * Waits until the operation completes or the consumer is closed. The operation's deadline bounds
   * the wait.
   */
  private <T> T await(CompletableFuture<T> operation) {
    try {
      CompletableFuture.anyOf(operation, closing).get();
      if (!operation.isDone()) {
        throw closed();
      }
      return operation.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof LogException failure
          ? failure
          : new RequestFailedException(
              ErrorCode.INTERNAL, "reading topic " + topic + " failed: " + e.getCause(), e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private void awaitReply(long nanosMax) {
    try {
      var unused = replies.tryAcquire(nanosMax, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private RequestFailedException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    return new RequestFailedException(
        ErrorCode.CLOSED, "the thread that consumed topic " + topic + " was interrupted", cause);
  }

  private RequestFailedException closed() {
    return new RequestFailedException(
        ErrorCode.CLOSED, "the consumer of topic " + topic + " is closed");
  }

  private static boolean isOutOfRange(@Nullable LogException failure) {
    return failure != null && failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE;
  }

  /** How a position was set, which determines how an out-of-range error is handled. */
  private enum Origin {
    /** The position means the earliest available record, wherever the log now starts. */
    BEGINNING,
    SOUGHT,
    /** The position follows a successful read. */
    READ
  }

  /** The consumer's position in one partition, and the partition's one read. */
  private final class Cursor {
    private final ReplicatedLog log;

    /** The next offset to return. */
    private long position;

    private Origin origin = Origin.BEGINNING;

    /** The read that has yet to be settled. */
    private @Nullable CompletableFuture<Batch> read;

    /** The log's start offset. It is requested only after {@link #read} was out of range. */
    private @Nullable CompletableFuture<Long> start;

    /** Whether {@link #read} began before this poll, and so can have missed newer records. */
    private boolean isReadOld;

    /** Whether {@link #read} began before a seek. Such a read is also old. */
    private boolean isReadMisplaced;

    /** Records from the position on that no poll has returned yet. */
    private @Nullable Batch arrived;

    /** Whether a read that began in this poll has found no records. */
    private boolean isEmpty;

    /** The failure of the last read, until it is thrown or deferred. */
    private @Nullable LogException failure;

    /** Whether a failure was not thrown, and the partition has not answered a read since. */
    private boolean hasDeferredFailure;

    Cursor(ReplicatedLog log) {
      this.log = log;
    }

    /** Keeps a read in flight, because repeated seeks would otherwise pile up reads. */
    void seek(long offset) {
      position = offset;
      origin = offset == 0 ? Origin.BEGINNING : Origin.SOUGHT;
      isReadMisplaced = true;
      arrived = null;
      if (isOutOfRange(failure)) {
        failure = null;
      }
    }

    /** Defers a first failure from before this poll, because the partition may have recovered. */
    void beginPoll() {
      isReadOld = true;
      isEmpty = false;
      settle();
      if (!isFailureOverdue()) {
        deferFailure();
      }
    }

    void readIfIdle() {
      if (read == null) {
        read = watched(log.read(position, READ_BYTES_MAX, Consistency.COMMITTED));
        isReadOld = false;
        isReadMisplaced = false;
      }
    }

    private <T> CompletableFuture<T> watched(CompletableFuture<T> request) {
      var unused = request.whenComplete((result, thrown) -> replies.release());
      return request;
    }

    /** Takes the outcome of the read, if it has ended. Does not block. */
    void settle() {
      CompletableFuture<Batch> ended = read;
      if (ended == null || !ended.isDone() || (start != null && !start.isDone())) {
        return;
      }
      try {
        succeeded(await(ended));
      } catch (LogException e) {
        if (!isOutOfRange(e)) {
          failure = e;
        } else if (origin == Origin.SOUGHT || isReadMisplaced) {
          // Only a current read proves a seek wrong, because the log may have grown to the offset.
          failure = isReadOld ? null : e;
        } else if (start == null) {
          start = watched(log.startOffset());
          return;
        } else {
          settleRange(e, start);
        }
      }
      read = null;
      start = null;
    }

    private void succeeded(Batch batch) {
      forgetFailures();
      if (!isReadMisplaced) {
        origin = Origin.READ;
        arrived = batch.records().isEmpty() ? null : batch;
        isEmpty |= !isReadOld;
      }
    }

    private void settleRange(LogException refusal, CompletableFuture<Long> logStart) {
      try {
        long startOffset = await(logStart);
        if (origin == Origin.READ && position < startOffset) {
          failure = refusal;
          return;
        }
        // The position was either the beginning, or is ahead of this replica's high watermark.
        position = Math.max(position, startOffset);
        forgetFailures();
        isEmpty |= !isReadOld;
      } catch (LogException e) {
        failure = e;
      }
    }

    boolean hasRecords() {
      return arrived != null;
    }

    /** Whether this poll has learned that the partition has nothing to return. */
    boolean isChecked() {
      return isEmpty || failure != null;
    }

    /** Hands over the records that have arrived. A failure yields to the records of this poll. */
    void takeRecords(List<ConsumedRecord> into) {
      Batch batch = arrived;
      if (batch != null) {
        batch.records().forEach(one -> into.add(new ConsumedRecord(log.partition(), one)));
        position = batch.nextOffset();
      }
      arrived = null;
      deferFailure();
    }

    private void deferFailure() {
      hasDeferredFailure |= failure != null;
      failure = null;
    }

    private void forgetFailures() {
      hasDeferredFailure = false;
      failure = null;
    }

    /**
     * Only one failure in a row is deferred, or other partitions could hide a lasting one. But
     * {@link LogConsumer#seek} promises that a wrong offset waits for their records.
     */
    private boolean isFailureOverdue() {
      boolean isWrongSeek = origin == Origin.SOUGHT && isOutOfRange(failure);
      return failure != null && hasDeferredFailure && !isWrongSeek;
    }

    void throwIfOverdue() {
      if (isFailureOverdue()) {
        throwIfFailed();
      }
    }

    void throwIfFailed() {
      LogException thrown = failure;
      if (thrown != null) {
        forgetFailures();
        throw thrown;
      }
    }
  }
}
