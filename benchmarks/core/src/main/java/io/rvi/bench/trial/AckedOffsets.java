package io.rvi.bench.trial;

import io.rvi.api.Appended;
import io.rvi.api.ReplicatedLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The offsets at which a load's records were acknowledged. Thread-safe.
 *
 * <p>This code runs during the measurement, so it stores only three numbers per record. They are
 * kept in chunks that are never copied and that the garbage collector need not trace.
 */
final class AckedOffsets implements AckTracker {
  static final Comparator<Ack> BY_OFFSET = Comparator.comparingLong(Ack::offset);

  private static final int FIELDS = 3;
  private static final int CHUNK = 1_024;

  /**
   * The maximum number of records in a block. Appends are sampled in blocks of consecutive records,
   * because a single read returns a whole block.
   */
  private static final int BLOCK_RECORDS_MAX = 64;

  private static final int BLOCK_BYTES = 64 << 10;
  private static final int ONE_BLOCK_IN = 16;

  /**
   * The number of latest appends that a sample always includes, because a log loses its tail first.
   */
  private static final int TAIL = 64;

  /**
   * How many ranges of consecutive offsets are read back from a sample, in total over all
   * partitions.
   */
  private static final int SAMPLE_RUNS = 32;

  private final boolean isSample;
  private final int blockRecords;
  private final long seed;
  private final AtomicLong sent = new AtomicLong();
  private final AtomicReferenceArray<@Nullable Skipped> tail = new AtomicReferenceArray<>(TAIL);
  private final List<long[]> chunks = new ArrayList<>();
  private int size;
  private long ended;
  private long earlierProgress;

  /** An acknowledged record. Its stamp is a number in its payload that identifies it. */
  record Ack(long offset, long stamp) {}

  private record Skipped(int partition, long stamp, CompletableFuture<Appended> append) {}

  /**
   * Creates a tracker for every append or, if {@code isSample} is true, for a seeded sample that
   * always includes the first and last appends.
   */
  AckedOffsets(boolean isSample, int recordBytes, long seed) {
    this.isSample = isSample;
    this.blockRecords =
        Math.max(1, Math.min(BLOCK_RECORDS_MAX, BLOCK_BYTES / Math.max(1, recordBytes)));
    this.seed = seed;
  }

  @Override
  public CompletableFuture<Appended> track(
      int partition, long stamp, CompletableFuture<Appended> append) {
    long number = sent.getAndIncrement();
    if (isSample && !isSampled(number / blockRecords)) {
      tail.lazySet((int) (number % TAIL), new Skipped(partition, stamp, append));
      return append;
    }
    return append.whenComplete((appended, error) -> add(partition, stamp, appended));
  }

  private boolean isSampled(long block) {
    return block == 0 || new SplittableRandom(seed + block).nextInt(ONE_BLOCK_IN) == 0;
  }

  private synchronized void add(int partition, long stamp, @Nullable Appended appended) {
    ended++;
    if (appended == null) {
      return;
    }
    int at = size % CHUNK * FIELDS;
    if (at == 0) {
      chunks.add(new long[CHUNK * FIELDS]);
    }
    long[] chunk = chunks.get(size / CHUNK);
    chunk[at] = partition;
    chunk[at + 1] = appended.offset();
    chunk[at + 2] = stamp;
    size++;
  }

  /**
   * Whether appends are outstanding and none has completed since the previous call. When sampling,
   * not every completion is observed, so progress is inferred from new sends. That detects a stall
   * only in a closed loop, which sends only after an append has completed.
   */
  @Override
  public synchronized boolean isStalled() {
    long progress = isSample ? sent.get() : ended;
    boolean isStalled = progress == earlierProgress && (isSample || sent.get() > ended);
    earlierProgress = progress;
    return isStalled;
  }

  @Override
  public void check(ReadBack reader, ReplicatedLog log, int partitions)
      throws InterruptedException {
    List<Ack> all = of(log.partition());
    reader.check(
        log, isSample ? thinned(all, partitions, new Random(seed + log.partition())) : all);
  }

  /**
   * Keeps a random subset of the ranges of consecutive offsets, to limit the number of reads. The
   * last range is always kept, because a log loses its tail first.
   */
  private static List<Ack> thinned(List<Ack> all, int partitions, Random random) {
    List<List<Ack>> runs = new ArrayList<>();
    int from = 0;
    for (int i = 1; i <= all.size(); i++) {
      if (i == all.size() || all.get(i).offset() > all.get(i - 1).offset() + 1) {
        runs.add(all.subList(from, i));
        from = i;
      }
    }
    int wanted = Math.max(2, SAMPLE_RUNS / partitions);
    if (runs.size() <= wanted) {
      return all;
    }
    Collections.shuffle(runs.subList(0, runs.size() - 1), random);
    return runs.subList(runs.size() - wanted, runs.size()).stream()
        .flatMap(List::stream)
        .sorted(BY_OFFSET)
        .toList();
  }

  /** Returns the acknowledgements of a partition, sorted by offset. */
  synchronized List<Ack> of(int partition) {
    List<Ack> acks = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      long[] chunk = chunks.get(i / CHUNK);
      int at = i % CHUNK * FIELDS;
      if (chunk[at] == partition) {
        acks.add(new Ack(chunk[at + 1], chunk[at + 2]));
      }
    }
    for (int i = 0; i < TAIL; i++) {
      Skipped late = tail.get(i);
      if (late != null
          && late.partition() == partition
          && late.append().isDone()
          && !late.append().isCompletedExceptionally()) {
        acks.add(new Ack(late.append().join().offset(), late.stamp()));
      }
    }
    acks.sort(BY_OFFSET);
    return acks;
  }
}
