package io.rvi.isr.log;

import org.jspecify.annotations.Nullable;

/**
 * A ring buffer of the offsets and file positions of the active segment's latest batches. A
 * caught-up follower fetches only these batches, so its fetches need no index lookup and no header
 * reads.
 */
final class RecentBatches {
  /**
   * The number of batches in the ring, which must be a power of two. The ring serves followers that
   * lag by up to this many batches.
   */
  private static final int CAPACITY = 1_024;

  private final long[] offsets = new long[CAPACITY];
  private final int[] positions = new int[CAPACITY];

  /**
   * The ring contains the batches numbered {@code first} to {@code next - 1}. Invariant: {@code
   * first <= next <= first + CAPACITY}.
   */
  private long first;

  private long next;

  void add(long offset, int position) {
    offsets[slot(next)] = offset;
    positions[slot(next)] = position;
    next++;
    first = Math.max(first, next - CAPACITY);
  }

  void clear() {
    first = next;
  }

  private static int slot(long number) {
    return (int) (number & (CAPACITY - 1));
  }

  /**
   * Returns the number of the batch that contains an offset, or -1 if that batch is not in the
   * ring. The offset must be below the log end offset.
   */
  private long holding(long offset) {
    for (long i = next - 1; i >= first; i--) {
      if (offsets[slot(i)] <= offset) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Locates batches, starting with the one that contains {@code from}.
   *
   * @param segment the active segment
   * @param from an offset below the segment's end
   * @param upTo the offset at or before which all returned batches end
   * @param bytesMax the size limit, which only the first batch may exceed
   * @return the slice, or null if {@code from} is older than the batches in the ring
   */
  @Nullable LogSlice find(Segment segment, long from, long upTo, int bytesMax) {
    long start = holding(from);
    if (start < 0) {
      return null;
    }
    int position = positions[slot(start)];
    int bytes = 0;
    long nextOffset = offsets[slot(start)];
    for (long i = start; i < next; i++) {
      boolean last = i == next - 1;
      long batchEnd = last ? segment.endOffset() : offsets[slot(i + 1)];
      int batchEndPosition = last ? segment.bytes() : positions[slot(i + 1)];
      boolean fits = i == start || batchEndPosition - position <= bytesMax;
      if (batchEnd > upTo || !fits) {
        break;
      }
      bytes = batchEndPosition - position;
      nextOffset = batchEnd;
    }
    return LogSlice.fresh(segment, position, bytes, offsets[slot(start)], nextOffset);
  }
}
