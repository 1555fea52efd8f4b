package io.rvi.reference.ratis.stock;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * A log entry or a query. Fields that a kind does not use are 0 or empty.
 *
 * @param position the sequence number of an append, or the first offset of a read
 * @param count the partitions of a new topic, or the byte limit of a read
 */
@SuppressWarnings("EnumOrdinal") // A log does not outlive the run that wrote it.
record Request(
    Kind kind, String topic, int partition, long position, int count, List<byte[]> records) {
  /**
   * The request type. {@code CREATE} and {@code APPEND} are log entries; the others are queries.
   */
  enum Kind {
    CREATE,
    APPEND,
    READ,
    STATUS
  }

  private static final int HEADER_BYTES = 1 + 3 * Integer.BYTES + Long.BYTES;

  static Request decode(ByteString content) {
    ByteBuffer from = content.asReadOnlyByteBuffer();
    Kind kind = Kind.values()[from.get()];
    String topic = new String(bytes(from), UTF_8);
    return new Request(kind, topic, from.getInt(), from.getLong(), from.getInt(), rest(from));
  }

  Message encode() {
    byte[] name = topic.getBytes(UTF_8);
    ByteBuffer to = allocate(HEADER_BYTES + name.length, records);
    to.put((byte) kind.ordinal()).putInt(name.length).put(name);
    return finish(to.putInt(partition).putLong(position).putInt(count), records);
  }

  /** A buffer for a header and the records that {@link #finish} adds. */
  static ByteBuffer allocate(int headerBytes, List<byte[]> records) {
    return ByteBuffer.allocate(
        headerBytes + records.stream().mapToInt(record -> Integer.BYTES + record.length).sum());
  }

  static Message finish(ByteBuffer to, List<byte[]> records) {
    records.forEach(record -> to.putInt(record.length).put(record));
    return Message.valueOf(UnsafeByteOperations.unsafeWrap(to.flip()));
  }

  /** Decodes the records that follow a header. */
  static List<byte[]> rest(ByteBuffer from) {
    List<byte[]> records = new ArrayList<>();
    while (from.hasRemaining()) {
      records.add(bytes(from));
    }
    return records;
  }

  private static byte[] bytes(ByteBuffer from) {
    byte[] bytes = new byte[from.getInt()];
    from.get(bytes);
    return bytes;
  }
}
