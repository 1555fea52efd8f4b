package io.rvi.bench.trial;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.os.TimedWaits;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Consumers that share the partitions of a new topic, each with its own client and thread.
 *
 * <p>Reads do not wait for records, so consumers poll. Polling every idle partition each
 * millisecond would take more CPU time than the load itself. A partition is therefore polled only
 * while a record is expected. The first poll comes at a random point in the polling interval, so
 * the record waits as long as it would with a consumer that polls continuously.
 */
final class ConsumerGroup implements AutoCloseable {
  /** The pause after an empty read, as in the backends' own consumers. */
  private static final int PAUSE_NS = 1_000_000;

  /** The byte limit of one read of one partition. All partitions may be read at the same time. */
  private static final int BYTES_MAX = 256 << 10;

  private final List<ScheduledExecutorService> threads = new ArrayList<>();
  private final List<Cursor> cursors = new ArrayList<>();
  private final ObjLongConsumer<byte[]> receiver;
  private final Random phases;

  /**
   * Assigns each consumer a range of partitions, as Kafka does by default. With round-robin
   * assignment, all of a consumer's partitions would have the same leader. The caller closes the
   * clients.
   *
   * @param receiver is called with each payload and the {@link System#nanoTime} at which it arrived
   */
  ConsumerGroup(
      List<LogClient> clients,
      String topic,
      int partitions,
      long seed,
      ObjLongConsumer<byte[]> receiver) {
    this.receiver = receiver;
    this.phases = new Random(seed);
    for (int i = 0; i < clients.size(); i++) {
      // Drop the results of reads that complete after this group is closed.
      threads.add(
          new ScheduledThreadPoolExecutor(
              1, ConsumerGroup::daemon, new ThreadPoolExecutor.DiscardPolicy()));
    }
    for (int partition = 0; partition < partitions; partition++) {
      int owner = partition * clients.size() / partitions;
      cursors.add(new Cursor(clients.get(owner).open(topic, partition), threads.get(owner)));
    }
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "load-consumer");
    thread.setDaemon(true);
    return thread;
  }

  /** Polls a partition until the given append has failed or its record has been received. */
  CompletableFuture<Appended> expect(int partition, CompletableFuture<Appended> append) {
    Cursor cursor = cursors.get(partition);
    cursor.appending.incrementAndGet();
    cursor.poll(phases.nextLong(PAUSE_NS + cursor.readNs));
    return append.whenComplete(cursor::appended);
  }

  /** Whether every append has ended and every acknowledged record has been received. */
  boolean isCaughtUp() {
    return cursors.stream().noneMatch(Cursor::isBehind);
  }

  @Override
  public void close() {
    threads.forEach(ScheduledExecutorService::shutdownNow);
  }

  /** The position in one partition, with at most one read scheduled or in flight. */
  private final class Cursor {
    private final ReplicatedLog log;
    private final ScheduledExecutorService thread;
    private final AtomicInteger appending = new AtomicInteger();

    /**
     * The offset after the last acknowledged record. It is updated before {@link #appending} is
     * decremented.
     */
    private final AtomicLong acknowledged = new AtomicLong();

    private final AtomicBoolean polling = new AtomicBoolean();
    private volatile long next;

    /** The duration of the last read. The polling interval is this duration plus the pause. */
    private volatile long readNs;

    private long readStartNs;

    Cursor(ReplicatedLog log, ScheduledExecutorService thread) {
      this.log = log;
      this.thread = thread;
    }

    void appended(@Nullable Appended appended, @Nullable Throwable error) {
      if (appended != null) {
        acknowledged.accumulateAndGet(appended.offset() + 1, Math::max);
      }
      appending.decrementAndGet();
    }

    boolean isBehind() {
      return appending.get() > 0 || next < acknowledged.get();
    }

    void poll(long afterNs) {
      if (isBehind() && polling.compareAndSet(false, true)) {
        TimedWaits.runAt(thread, System.nanoTime() + afterNs, this::read);
      }
    }

    private void read() {
      readStartNs = System.nanoTime();
      var unused =
          log.read(next, BYTES_MAX, Consistency.COMMITTED)
              .exceptionallyCompose(this::skipDeleted)
              .whenCompleteAsync(this::received, thread);
    }

    /** Skips records that retention has deleted, so that later records can still be received. */
    private CompletableFuture<Batch> skipDeleted(Throwable error) {
      Throwable cause = error instanceof CompletionException ? error.getCause() : error;
      if (cause instanceof LogException failure
          && failure.code() == ErrorCode.OFFSET_OUT_OF_RANGE) {
        return log.startOffset()
            .thenApply(start -> Math.max(start, next))
            .thenApply(from -> new Batch(from, List.of(), from));
      }
      return CompletableFuture.failedFuture(error);
    }

    /** Handles the result of a read. A failed read is retried, so its records count as late. */
    private void received(@Nullable Batch batch, @Nullable Throwable error) {
      if (batch != null) {
        long nowNs = System.nanoTime();
        // Limit how fast readNs can grow, because a read that was delayed by a failure says nothing
        // about the usual polling interval.
        readNs = Math.min(nowNs - readStartNs, 2 * readNs + PAUSE_NS);
        batch.records().forEach(record -> receiver.accept(record.payload(), nowNs));
        next = batch.nextOffset();
      }
      polling.set(false);
      poll(batch == null || batch.records().isEmpty() ? PAUSE_NS : 0);
    }
  }
}
