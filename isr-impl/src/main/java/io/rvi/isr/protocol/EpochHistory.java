package io.rvi.isr.protocol;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The start offset of each leader epoch in a log, strictly increasing in both epoch and offset
 * (G17). A leader uses the history to find where a follower's log diverges. A follower uses it to
 * find where to truncate.
 *
 * <p>A leader adds an entry when it starts its epoch, before it appends anything. A follower adds
 * an entry when it appends the first batch of a new epoch. Mutable and not thread-safe.
 */
public final class EpochHistory {
  /** The placeholder for the epoch of an empty log. */
  public static final long NO_EPOCH = -1;

  private static final int INITIAL_CAPACITY = 8;

  // Epoch epochs[i] starts at offset starts[i], for 0 <= i < size. Both arrays are strictly
  // increasing.
  private long[] epochs = new long[INITIAL_CAPACITY];
  private long[] starts = new long[INITIAL_CAPACITY];
  private int size;

  private EpochHistory() {}

  /** The history of an empty log. */
  public static EpochHistory empty() {
    return new EpochHistory();
  }

  /**
   * Rebuilds the history of a recovered log.
   *
   * @param fromBatches the first offset of each epoch found in the batches, in offset order
   * @param durableStarts the entries stored by {@link ReplicaEffect.PersistEpochStart}, in the
   *     order in which they were stored. An entry is used only if it starts a newer epoch exactly
   *     at {@code logEnd}
   */
  public static EpochHistory recover(
      List<OffsetAndEpoch> fromBatches, List<OffsetAndEpoch> durableStarts, long logEnd) {
    EpochHistory history = new EpochHistory();
    for (OffsetAndEpoch entry : fromBatches) {
      history.assign(entry.epoch(), entry.offset());
    }
    for (OffsetAndEpoch start : durableStarts) {
      boolean emptyTail = start.offset() == logEnd && start.epoch() > history.latestEpoch();
      if (emptyTail) {
        history.assign(start.epoch(), start.offset());
      }
    }
    return history;
  }

  /**
   * Records that an epoch starts at an offset, removing any later entries that contradict it. An
   * epoch that is already known keeps the lower of its two start offsets.
   */
  public void assign(long epoch, long startOffset) {
    if (epoch < 0 || startOffset < 0) {
      throw new IllegalArgumentException("epoch " + epoch + " at offset " + startOffset);
    }
    while (size > 0 && (epochs[size - 1] > epoch || starts[size - 1] > startOffset)) {
      size--;
    }
    if (size > 0 && epochs[size - 1] == epoch) {
      return;
    }
    if (size > 0 && starts[size - 1] == startOffset) {
      // Drop an earlier epoch that starts at the same offset, because it has no records.
      size--;
    }
    if (size == epochs.length) {
      epochs = Arrays.copyOf(epochs, 2 * size);
      starts = Arrays.copyOf(starts, 2 * size);
    }
    epochs[size] = epoch;
    starts[size] = startOffset;
    size++;
  }

  /** Removes the entries of epochs that start at or after a new log end. */
  public void truncateTo(long logEnd) {
    while (size > 0 && starts[size - 1] >= logEnd) {
      size--;
    }
  }

  /** The newest epoch with an entry, or {@link #NO_EPOCH}. */
  public long latestEpoch() {
    return size == 0 ? NO_EPOCH : epochs[size - 1];
  }

  /** The epoch of the last record of a log that ends at {@code logEnd}, or {@link #NO_EPOCH}. */
  public long lastRecordEpoch(long logEnd) {
    for (int i = size - 1; i >= 0; i--) {
      if (starts[i] < logEnd) {
        return epochs[i];
      }
    }
    return NO_EPOCH;
  }

  /**
   * Finds where an epoch ends in this log.
   *
   * @param epoch the requested epoch, which need not occur in this log
   * @return the largest known epoch that does not exceed {@code epoch}, with its end offset; offset
   *     0 and {@link #NO_EPOCH} if there is none
   */
  public OffsetAndEpoch endOf(long epoch, long logEnd) {
    long end = logEnd;
    for (int i = size - 1; i >= 0; i--) {
      if (epochs[i] <= epoch) {
        return new OffsetAndEpoch(end, epochs[i]);
      }
      end = starts[i];
    }
    return new OffsetAndEpoch(0, NO_EPOCH);
  }

  /** The entries, oldest first: each epoch with the offset at which it starts. */
  public List<OffsetAndEpoch> entries() {
    return IntStream.range(0, size)
        .mapToObj(i -> new OffsetAndEpoch(starts[i], epochs[i]))
        .toList();
  }

  @Override
  public String toString() {
    return entries().toString();
  }
}
