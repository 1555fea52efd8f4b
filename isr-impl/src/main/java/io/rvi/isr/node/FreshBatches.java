package io.rvi.isr.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The batches that a leader has appended in this turn, still in the network's buffers. Followers
 * that wait at the log's end are answered from here, all with the same copy, and not from the file.
 * Empty between turns, so that it holds no memory for anybody who is slow.
 *
 * <p>The batches are copied so that a slow follower cannot pin a much larger network buffer. {@code
 * sendfile} is not used because a concurrent truncation would change the bytes sent.
 */
final class FreshBatches {
  private final List<StoredBatch> batches = new ArrayList<>();

  /** {@code baseOffset <= endOffset}; the offsets that the batches hold, without a gap. */
  private long baseOffset;

  private long endOffset;
  private int bytes;

  /** All batches one behind the other, once somebody has asked for them. */
  private @Nullable ByteBuf joined;

  /**
   * Takes notice of a batch.
   *
   * @param batch as it was written, stamped
   * @param offset of its first record: that after the last batch of this turn
   */
  void add(StoredBatch batch, long offset) {
    release();
    if (batches.isEmpty()) {
      baseOffset = offset;
    }
    batches.add(batch);
    endOffset = offset + batch.count();
    bytes += batch.sizeBytes();
  }

  /**
   * The bytes of all batches of this turn.
   *
   * @return owned by the caller; null when these are not exactly the batches from one offset to the
   *     other, or are more bytes than wanted
   */
  @Nullable ByteBuf between(long from, long upTo, int bytesMax) {
    if (batches.isEmpty() || from != baseOffset || upTo != endOffset || bytes > bytesMax) {
      return null;
    }
    ByteBuf all = joined;
    if (all == null) {
      all = PooledByteBufAllocator.DEFAULT.directBuffer(bytes, bytes);
      for (StoredBatch batch : batches) {
        all.writeBytes(batch.slice());
      }
      joined = all;
    }
    return all.retainedDuplicate();
  }

  /** The turn is over, and the network's buffers are about to go. */
  void clear() {
    release();
    batches.clear();
    bytes = 0;
  }

  private void release() {
    if (joined != null) {
      joined.release();
      joined = null;
    }
  }
}
