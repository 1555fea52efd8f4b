package io.rvi.isr.log;

/**
 * The start of a leader epoch in a log.
 *
 * @param epoch 0 or more
 * @param startOffset the offset of the epoch's first record, or the log end offset if the epoch has
 *     no records yet
 */
public record EpochStart(long epoch, long startOffset) {
  public EpochStart {
    if (epoch < 0 || startOffset < 0) {
      throw new IllegalArgumentException("epoch " + epoch + " at offset " + startOffset);
    }
  }
}
