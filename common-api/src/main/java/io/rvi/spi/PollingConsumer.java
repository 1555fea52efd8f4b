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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A consumer built on a client's ordinary reads, for backends that do not support long polling.
 * While there are no records, it reads again every millisecond. It owns no thread or connection.
 */
public final class PollingConsumer implements LogConsumer {
  private static final long POLL_INTERVAL_MS = 1;

  /**
   * The size limit of one read from a partition. A consumer that keeps up with the log stays below
   * this limit.
   */
  private static final int READ_BYTES_MAX = 1 << 20;

  private final LogClient client;
  private final String topic;
  private final CompletableFuture<Void> closing = new CompletableFuture<>();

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
    while (true) {
      List<ConsumedRecord> records = readPartitions();
      Duration waited = Duration.ofNanos(System.nanoTime() - startNanos);
      if (!records.isEmpty() || waited.compareTo(timeout) >= 0) {
        return records;
      }
      pause();
    }
  }

  private List<ConsumedRecord> readPartitions() {
    List<Cursor> all = cursors();
    all.forEach(Cursor::beginRead);
    List<ConsumedRecord> records = new ArrayList<>();
    LogException failure = null;
    for (Cursor cursor : all) {
      try {
        cursor.endRead(records);
      } catch (LogException e) {
        failure = e;
      }
    }
    // Return the records even if another partition failed, because the positions have already
    // advanced past them. A persistent failure will surface in a later poll.
    if (failure != null && records.isEmpty()) {
      throw failure;
    }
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
      Thread.currentThread().interrupt();
      throw new RequestFailedException(
          ErrorCode.CLOSED, "the thread that consumed topic " + topic + " was interrupted", e);
    }
  }

  private void pause() {
    try {
      closing.get(POLL_INTERVAL_MS, TimeUnit.MILLISECONDS);
      throw closed();
    } catch (TimeoutException e) {
      return; // The normal case: the consumer was not closed during the pause.
    } catch (ExecutionException e) {
      throw new IllegalStateException("closing never fails", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RequestFailedException(
          ErrorCode.CLOSED, "the thread that consumed topic " + topic + " was interrupted", e);
    }
  }

  private RequestFailedException closed() {
    return new RequestFailedException(
        ErrorCode.CLOSED, "the consumer of topic " + topic + " is closed");
  }

  /** How a position was set, which determines how an out-of-range error is handled. */
  private enum Origin {
    /** The position means the earliest available record, wherever the log now starts. */
    BEGINNING,
    SOUGHT,
    /** The position follows a successful read. */
    READ
  }

  /** The consumer's position in one partition, and any read in flight for that partition. */
  private final class Cursor {
    private final ReplicatedLog log;

    /** The next offset to return. */
    private long position;

    private Origin origin = Origin.BEGINNING;
    private @Nullable CompletableFuture<Batch> inFlight;

    Cursor(ReplicatedLog log) {
      this.log = log;
    }

    void seek(long offset) {
      position = offset;
      origin = offset == 0 ? Origin.BEGINNING : Origin.SOUGHT;
    }

    void beginRead() {
      inFlight = log.read(position, READ_BYTES_MAX, Consistency.COMMITTED);
    }

    void endRead(List<ConsumedRecord> into) {
      CompletableFuture<Batch> begun = inFlight;
      inFlight = null;
      if (begun == null) {
        return;
      }
      try {
        Batch batch = await(begun);
        batch.records().forEach(one -> into.add(new ConsumedRecord(log.partition(), one)));
        position = batch.nextOffset();
        origin = Origin.READ;
      } catch (RequestFailedException e) {
        if (origin == Origin.SOUGHT || e.code() != ErrorCode.OFFSET_OUT_OF_RANGE) {
          throw e;
        }
        long start = await(log.startOffset());
        if (origin == Origin.BEGINNING) {
          position = Math.max(position, start);
        } else if (position < start) {
          throw e;
        }
        // Otherwise the position is ahead of the replica's high watermark, and a later poll retries
        // the read.
      }
    }
  }
}
