package io.rvi.reference.kv;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The range of batches that a partition holds. It is stored under the partition's <em>head</em>
 * key. That key is written once per batch, so its version is {@code end.index()}.
 *
 * @param deleted the number of batches deleted so far, which can lag behind {@code start}
 */
record PartitionExtent(long deleted, Position start, Position end) {
  /**
   * Decodes the value of a head key. The value is absent until the partition has its first batch.
   */
  static PartitionExtent decode(Optional<byte[]> value) {
    return value
        .map(ByteBuffer::wrap)
        .map(from -> new PartitionExtent(from.getLong(), Position.read(from), Position.read(from)))
        .orElse(new PartitionExtent(0, Position.ZERO, Position.ZERO));
  }

  byte[] encode() {
    ByteBuffer to = ByteBuffer.allocate(Long.BYTES + 2 * Position.BYTES).putLong(deleted);
    start.write(to);
    end.write(to);
    return to.array();
  }
}
