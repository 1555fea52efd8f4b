package io.rvi.reference.kv;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * The records of one write. The producer id and sequence number let a retry recognize its own
 * batch.
 */
record StoredBatch(UUID producer, long sequence, Position start, List<byte[]> payloads) {
  static final int RECORDS_MAX = 4096;

  private static final int HEADER_BYTES = 3 * Long.BYTES + Position.BYTES;

  /**
   * An estimate of the bytes that a store needs per key. It is counted so that retention also
   * limits the number of tiny batches.
   */
  private static final int KEY_BYTES = 300;

  static StoredBatch decode(byte[] value) {
    ByteBuffer from = ByteBuffer.wrap(value);
    UUID producer = new UUID(from.getLong(), from.getLong());
    long sequence = from.getLong();
    Position start = Position.read(from);
    List<byte[]> payloads = new ArrayList<>();
    while (from.hasRemaining()) {
      byte[] payload = new byte[from.getInt()];
      from.get(payload);
      payloads.add(payload);
    }
    return new StoredBatch(producer, sequence, start, payloads);
  }

  byte[] encode() {
    ByteBuffer to = ByteBuffer.allocate(size());
    to.putLong(producer.getMostSignificantBits()).putLong(producer.getLeastSignificantBits());
    start.write(to.putLong(sequence));
    payloads.forEach(payload -> to.putInt(payload.length).put(payload));
    return to.array();
  }

  int size() {
    int size = HEADER_BYTES;
    for (byte[] payload : payloads) {
      size += Integer.BYTES + payload.length;
    }
    return size;
  }

  Position end() {
    return new Position(
        start.index() + 1, start.offset() + payloads.size(), start.bytes() + size() + KEY_BYTES);
  }
}
