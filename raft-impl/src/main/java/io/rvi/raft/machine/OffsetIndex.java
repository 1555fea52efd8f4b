package io.rvi.raft.machine;

import java.util.Arrays;

/**
 * Maps record offsets to Raft log indexes.
 *
 * <p>The index stores runs of consecutive log entries that hold the same number of records, so a
 * steady stream of appends needs one run. In the worst case, where every batch differs in size from
 * the previous one or other entries separate them, it takes 24 bytes per entry. It is rebuilt from
 * the log at startup, and covers only the records that the log retains.
 *
 * <p>Thread-safe.
 */
final class OffsetIndex {
  private static final int RUNS_AT_FIRST = 16;

  /** The offset of each run's first record, in ascending order. */
  private long[] offsets = new long[RUNS_AT_FIRST];

  /** The log index of each run's first entry, in ascending order. */
  private long[] indexes = new long[RUNS_AT_FIRST];

  /** The number of records per entry in each run, at least 1. */
  private int[] counts = new int[RUNS_AT_FIRST];

  /** Invariant: {@code 0 <= runs <= offsets.length}. */
  private int runs;

  /** The offset of the first retained record. Invariant: {@code start <= end}. */
  private long start;

  /** The offset after the last record. It starts at 0 and never decreases. */
  private long end;

  /**
   * The position of an entry's records.
   *
   * @param index the entry's log index
   * @param firstOffset the offset of its first record
   * @param count the number of records in the entry
   */
  record Location(long index, long firstOffset, int count) {}

  /**
   * Assigns the next offsets to the records of an entry.
   *
   * @param index the entry's log index, which must exceed all earlier ones
   * @param count the number of records, at least 1
   * @return the offset of the entry's first record
   */
  synchronized long append(long index, int count) {
    long first = end;
    if (!continuesLastRun(index, count)) {
      if (runs == offsets.length) {
        grow();
      }
      offsets[runs] = first;
      indexes[runs] = index;
      counts[runs] = count;
      runs++;
    }
    end = Math.addExact(end, count);
    return first;
  }

  /**
   * Forgets the records before {@code offset}, which must be the first offset of an entry. If
   * {@code offset} is beyond the end, the index becomes empty and continues at that offset.
   */
  synchronized void startAt(long offset) {
    if (offset <= start) {
      return;
    }
    int gone = offset >= end ? runs : runOf(offset);
    runs -= gone;
    int room = gone + Math.max(RUNS_AT_FIRST, runs + runs / 2);
    offsets = Arrays.copyOfRange(offsets, gone, room);
    indexes = Arrays.copyOfRange(indexes, gone, room);
    counts = Arrays.copyOfRange(counts, gone, room);
    start = offset;
    end = Math.max(end, offset);
  }

  /** The offset of the first retained record. */
  synchronized long start() {
    return start;
  }

  /** The offset after the last record. */
  synchronized long end() {
    return end;
  }

  /**
   * Finds the entry that holds a record.
   *
   * @param offset at least {@link #start} and less than {@link #end}
   */
  synchronized Location locate(long offset) {
    if (offset < start || offset >= end) {
      throw new IllegalArgumentException("offset " + offset + " is not in " + start + " to " + end);
    }
    int run = runOf(offset);
    long entry = (offset - offsets[run]) / counts[run];
    return new Location(indexes[run] + entry, offsets[run] + entry * counts[run], counts[run]);
  }

  /** The number of runs, for tests and reports. */
  synchronized int runs() {
    return runs;
  }

  private int runOf(long offset) {
    int found = Arrays.binarySearch(offsets, 0, runs, offset);
    return found >= 0 ? found : -found - 2;
  }

  private boolean continuesLastRun(long index, int count) {
    if (runs == 0) {
      return false;
    }
    int last = runs - 1;
    long entries = (end - offsets[last]) / counts[last];
    return counts[last] == count && indexes[last] + entries == index;
  }

  private void grow() {
    int larger = Math.addExact(runs, runs / 2);
    offsets = Arrays.copyOf(offsets, larger);
    indexes = Arrays.copyOf(indexes, larger);
    counts = Arrays.copyOf(counts, larger);
  }
}
