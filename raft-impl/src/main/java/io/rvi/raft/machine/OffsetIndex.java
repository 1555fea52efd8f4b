package io.rvi.raft.machine;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps record offsets to Raft log indexes.
 *
 * <p>The index stores runs of consecutive log entries that hold the same number of records, so a
 * steady stream of appends needs one run. In the worst case, where every batch differs in size from
 * the previous one or other entries separate them, it takes 20 bytes per entry. It is rebuilt from
 * the log at startup, and covers only the records that the log retains.
 *
 * <p>Thread-safe.
 */
final class OffsetIndex {
  /**
   * Runs are stored in small blocks. Single arrays would need spare room, and millions of runs
   * would be copied whenever the index grows or retention shortens it.
   */
  private static final int BLOCK_RUNS = 256;

  private final List<Block> blocks = new ArrayList<>();

  /** The position of the first retained run, counted from the start of the first block. */
  private int firstRun;

  /** The position after the last run. Invariant: {@code firstRun <= endRun}. */
  private int endRun;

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

  private static final class Block {
    /** The offset of each run's first record, in ascending order. */
    final long[] offsets = new long[BLOCK_RUNS];

    /** The log index of each run's first entry, in ascending order. */
    final long[] indexes = new long[BLOCK_RUNS];

    /** The number of records per entry in each run, at least 1. */
    final int[] counts = new int[BLOCK_RUNS];
  }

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
      int at = endRun % BLOCK_RUNS;
      if (at == 0) {
        blocks.add(new Block());
      }
      Block block = blocks.get(endRun / BLOCK_RUNS);
      block.offsets[at] = first;
      block.indexes[at] = index;
      block.counts[at] = count;
      endRun = Math.addExact(endRun, 1);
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
    int kept = offset >= end ? endRun : runOf(offset);
    int blocksGone = kept / BLOCK_RUNS;
    blocks.subList(0, blocksGone).clear();
    firstRun = kept - blocksGone * BLOCK_RUNS;
    endRun -= blocksGone * BLOCK_RUNS;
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
    Location run = head(runOf(offset));
    long entry = (offset - run.firstOffset()) / run.count();
    return new Location(run.index() + entry, run.firstOffset() + entry * run.count(), run.count());
  }

  /** The number of runs, for tests and reports. */
  synchronized int runs() {
    return endRun - firstRun;
  }

  /** Returns the first entry of a run. */
  private Location head(int run) {
    Block block = blocks.get(run / BLOCK_RUNS);
    int at = run % BLOCK_RUNS;
    return new Location(block.indexes[at], block.offsets[at], block.counts[at]);
  }

  /** Returns the last run that starts at or before a retained offset. */
  private int runOf(long offset) {
    int low = firstRun;
    int high = endRun - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (head(middle).firstOffset() <= offset) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  private boolean continuesLastRun(long index, int count) {
    if (firstRun == endRun) {
      return false;
    }
    Location last = head(endRun - 1);
    long entries = (end - last.firstOffset()) / last.count();
    return last.count() == count && last.index() + entries == index;
  }
}
