package io.rvi.reference.kv;

import java.nio.ByteBuffer;

/**
 * A boundary between two batches of a partition.
 *
 * @param index the number of batches before it
 * @param offset the number of records before it
 * @param bytes the space that those batches took in the store
 */
record Position(long index, long offset, long bytes) {
  static final Position ZERO = new Position(0, 0, 0);
  static final int BYTES = 3 * Long.BYTES;

  static Position read(ByteBuffer from) {
    return new Position(from.getLong(), from.getLong(), from.getLong());
  }

  void write(ByteBuffer to) {
    to.putLong(index).putLong(offset).putLong(bytes);
  }
}
