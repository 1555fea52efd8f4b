package io.rvi.bench.trial;

import io.rvi.api.Appended;
import io.rvi.api.ReplicatedLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Remembers every acknowledged record of a long load in bounded memory, as one checksum for each
 * span of consecutive offsets. A check takes the spans away. Thread-safe.
 */
final class AckedSpans implements AckTracker {
  /** How many spans a round has if no append fails. A loss is located to within one of them. */
  private static final int SPANS_PER_ROUND = 32_768;

  private static final int SPAN_RECORDS_MIN = 256;

  /**
   * Offsets that nobody acknowledged split the spans. Beyond this many, a record that extends none
   * is not tracked, and so does not count as checked.
   */
  private static final int SPANS_MAX = 1 << 17;

  private final long spanRecords;
  private final Map<Integer, NavigableMap<Long, Span>> byPartition = new HashMap<>();
  private final AtomicLong sent = new AtomicLong();
  private int size;
  private long ended;
  private long earlierEnded;
  private boolean holdsBackTail = true;

  /**
   * Consecutive offsets that were all acknowledged.
   *
   * @param checksum the sum of {@link #checksum} over the records, which does not depend on the
   *     order of their acknowledgements
   * @param reused the number of further appends that were acknowledged at one of these offsets
   */
  record Span(long first, long end, long checksum, long reused) {
    long records() {
      return end - first;
    }

    Span followedBy(Span next) {
      return new Span(first, next.end, checksum + next.checksum, reused + next.reused);
    }
  }

  AckedSpans(double appendsPerRound) {
    this.spanRecords = Math.max(SPAN_RECORDS_MIN, (long) (appendsPerRound / SPANS_PER_ROUND));
  }

  /** A hash of a record's place and stamp, so that two records cannot swap places unnoticed. */
  static long checksum(long offset, long stamp) {
    return new SplittableRandom(new SplittableRandom(offset).nextLong() ^ stamp).nextLong();
  }

  @Override
  public CompletableFuture<Appended> track(
      int partition, long stamp, CompletableFuture<Appended> append) {
    sent.incrementAndGet();
    return append.whenComplete((appended, error) -> add(partition, stamp, appended));
  }

  private synchronized void add(int partition, long stamp, @Nullable Appended appended) {
    ended++;
    if (appended == null) {
      return;
    }
    long offset = appended.offset();
    NavigableMap<Long, Span> spans = byPartition.computeIfAbsent(partition, key -> new TreeMap<>());
    Map.Entry<Long, Span> baseline = spans.floorEntry(offset);
    Span before = baseline == null ? null : baseline.getValue();
    if (before != null && offset < before.end()) {
      spans.put(before.first(), before.followedBy(new Span(offset, before.end(), 0, 1)));
      return;
    }
    int others = size - spans.size();
    Span span = new Span(offset, offset + 1, checksum(offset, stamp), 0);
    if (before != null && before.end() == offset && offset % spanRecords != 0) {
      span = before.followedBy(span);
    }
    Span after = (offset + 1) % spanRecords == 0 ? null : spans.remove(offset + 1);
    if (after != null) {
      span = span.followedBy(after);
    }
    if (span.records() > 1 || size < SPANS_MAX) {
      spans.put(span.first(), span);
    }
    size = others + spans.size();
  }

  @Override
  public synchronized boolean isStalled() {
    boolean isStalled = ended == earlierEnded && sent.get() > ended;
    earlierEnded = ended;
    return isStalled;
  }

  /**
   * Makes further checks complete. Until then, each leaves a partition's last span for the next,
   * because a log loses its tail first and may do so between two rounds.
   */
  synchronized void end() {
    holdsBackTail = false;
  }

  synchronized List<Span> take(int partition) {
    NavigableMap<Long, Span> spans = byPartition.getOrDefault(partition, new TreeMap<>());
    Map<Long, Span> due =
        holdsBackTail && !spans.isEmpty() ? spans.headMap(spans.lastKey()) : spans;
    List<Span> taken = new ArrayList<>(due.values());
    due.clear();
    size -= taken.size();
    return taken;
  }

  @Override
  public void check(ReadBack reader, ReplicatedLog log, int partitions)
      throws InterruptedException {
    for (Span span : take(log.partition())) {
      reader.check(log, span);
    }
  }
}
