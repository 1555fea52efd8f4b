package io.rvi.raft.wire;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A client batch, which is the content of one Ratis write request and of one Raft log entry.
 *
 * <p>The format is big-endian, with sizes in bytes: version (1), producer (16), first sequence (8),
 * floor (8), minimum offset (8), record count (4), and then each record's length (4) and payload.
 * Version 1, which logs of earlier releases hold, has no minimum offset.
 *
 * @param producer identifies one client's sequence of appends to one partition
 * @param firstSequence the sequence number of the first record; the others are consecutive
 * @param floor the lowest sequence number that the producer may still send, with {@code 0 <= floor
 *     <= firstSequence}. All lower sequence numbers are <em>settled</em>: the producer will never
 *     send them again, whether or not they were stored.
 * @param offsetMin the lowest offset at which any attempt can have stored this batch, or {@link
 *     #NO_OFFSET_MIN}. It is a high watermark that the producer knew before its first attempt, or
 *     0. The producer may raise it only once every attempt has been refused.
 * @param count the number of records, at least 1
 * @param body the records' lengths and payloads
 */
public record AppendRequest(
    UUID producer, long firstSequence, long floor, long offsetMin, int count, ByteString body) {
  private static final byte VERSION = 2;
  private static final int FLOOR_AT = 1 + 16 + 8;
  private static final int OFFSET_MIN_AT = FLOOR_AT + 8;

  /** The minimum offset of a batch of version 1. */
  public static final long NO_OFFSET_MIN = -1;

  /** The size of the header that precedes the first record. */
  public static final int HEADER_BYTES = OFFSET_MIN_AT + 8 + 4;

  /** The size of a record's length prefix. */
  public static final int RECORD_OVERHEAD_BYTES = 4;

  /**
   * Serializes a batch.
   *
   * @param firstSequence the sequence number of the first record
   * @param floor the producer's current floor
   * @param payloads the records, in order
   */
  public static ByteString encode(
      UUID producer, long firstSequence, long floor, long offsetMin, List<byte[]> payloads) {
    int size = HEADER_BYTES;
    for (byte[] payload : payloads) {
      size = Math.addExact(size, RECORD_OVERHEAD_BYTES + payload.length);
    }
    ByteBuffer out = ByteBuffer.allocate(size);
    out.put(VERSION)
        .putLong(producer.getMostSignificantBits())
        .putLong(producer.getLeastSignificantBits())
        .putLong(firstSequence)
        .putLong(floor)
        .putLong(offsetMin)
        .putInt(payloads.size());
    for (byte[] payload : payloads) {
      out.putInt(payload.length).put(payload);
    }
    return UnsafeByteOperations.unsafeWrap(out.array());
  }

  /**
   * Returns a copy of a serialized batch with a new floor and minimum offset.
   *
   * @param encoded the output of {@link #encode}; not modified, because an earlier send may still
   *     be reading it
   * @param floor the producer's current floor
   */
  public static ByteString withBounds(ByteString encoded, long floor, long offsetMin) {
    byte[] copy = encoded.toByteArray();
    ByteBuffer.wrap(copy).putLong(FLOOR_AT, floor).putLong(OFFSET_MIN_AT, offsetMin);
    return UnsafeByteOperations.unsafeWrap(copy);
  }

  /**
   * Returns the batch in a log entry's content, or empty if the content is empty or malformed. Such
   * an entry stores no records. All readers of a log use this method, so that they assign the same
   * offsets.
   */
  public static Optional<AppendRequest> find(ByteString content) {
    if (content.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(parse(content));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Parses a batch, and checks that its records match its record count.
   *
   * @param bytes a log entry's content
   * @throws IllegalArgumentException if the bytes are not a valid batch
   */
  public static AppendRequest parse(ByteString bytes) {
    try {
      ByteBuffer in = bytes.asReadOnlyByteBuffer();
      byte version = in.get();
      if (version < 1 || version > VERSION) {
        throw new IllegalArgumentException("a batch of an unknown version");
      }
      UUID producer = new UUID(in.getLong(), in.getLong());
      long firstSequence = in.getLong();
      long floor = in.getLong();
      long offsetMin = version == 1 ? NO_OFFSET_MIN : in.getLong();
      if (version > 1 && offsetMin < 0) {
        throw new IllegalArgumentException("a batch with the minimum offset " + offsetMin);
      }
      int count = in.getInt();
      if (count < 1 || firstSequence < floor || floor < 0) {
        throw new IllegalArgumentException(
            "a batch of " + count + " records at sequence " + firstSequence + ", floor " + floor);
      }
      ByteString body = bytes.substring(bytes.size() - in.remaining());
      requireRecords(in, count);
      return new AppendRequest(producer, firstSequence, floor, offsetMin, count, body);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("a batch cut short at " + bytes.size() + " bytes", e);
    }
  }

  private static void requireRecords(ByteBuffer in, int count) {
    for (int i = 0; i < count; i++) {
      int length = in.getInt();
      if (length < 0 || length > in.remaining()) {
        throw new IllegalArgumentException("record " + i + " of a batch has " + length + " bytes");
      }
      in.position(in.position() + length);
    }
    if (in.hasRemaining()) {
      throw new IllegalArgumentException("a batch with " + in.remaining() + " bytes too many");
    }
  }

  /** Returns a buffer over the records, positioned at the first record's length. */
  public ByteBuffer records() {
    return body.asReadOnlyByteBuffer();
  }
}
