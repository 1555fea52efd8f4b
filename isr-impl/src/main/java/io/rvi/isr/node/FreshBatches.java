package io.rvi.isr.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the batches that a leader has appended in the current turn (one pass over the replica's
 * queued events). The batches are still in their network buffers. Followers waiting at the log end
 * are served from one shared copy of these batches, without a read from the segment file. The cache
 * is empty between turns, so it holds no memory for slow followers.
 *
 * <p>The batches are copied so that a slow follower cannot pin a much larger network buffer. {@code
 * sendfile} is not used because a concurrent truncation would change the bytes sent.
 */
final class FreshBatches {
  private final List<StoredBatch> batches = new ArrayList<>();

  /** The batches cover the offsets {@code [baseOffset, endOffset)} without a gap. */
  private long baseOffset;

  private long endOffset;
  private int bytes;

  /** The concatenated batches, built on first use. */
  private @Nullable ByteBuf joined;

  /**
   * Adds a batch that was just appended.
   *
   * @param batch the batch as written, with its offset and epoch filled in
   * @param offset the batch's base offset, which must equal the end offset of this turn's previous
   *     batch, if any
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
   * Returns the bytes of all batches of this turn.
   *
   * @return a buffer that the caller must release; null if the batches do not cover exactly {@code
   *     [from, upTo)} or exceed {@code bytesMax}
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

  /**
   * Empties the cache. Must be called at the end of each turn, before the network buffers are
   * released.
   */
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
