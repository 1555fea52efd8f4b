package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A complete, validated frame. The package documentation gives the format.
 *
 * @param correlation the id that matches a reply to its request
 * @param payload the record batches that follow the message, as a slice that is valid only as long
 *     as the frame's buffer
 */
record Frame(MessageType type, int correlation, Message message, ByteBuf payload) {
  /** The maximum frame size before the handshake has completed. */
  static final int HELLO_BYTES_MAX = 4 << 10;

  /** The size of the header, which precedes the message's fields. */
  static final int HEADER_BYTES = 20;

  private static final short MAGIC = 0x5256;
  private static final byte VERSION = 1;
  private static final int AT_MAGIC = 4;
  private static final int AT_VERSION = 6;
  private static final int AT_TYPE = 7;
  private static final int AT_CORRELATION = 8;
  private static final int AT_FIELDS_BYTES = 12;
  private static final int AT_CRC = 16;

  /**
   * The largest payload that is copied into the same buffer as the message's fields. Up to this
   * size, a copy is cheaper than a second write.
   */
  private static final int COPY_BYTES_MAX = 8 << 10;

  /**
   * The initial buffer capacity for a message's fields. It is enough for the common messages, and
   * the buffer grows for larger ones.
   */
  private static final int FIELDS_BYTES_TYPICAL = 108;

  /**
   * Checks the header's magic number, version and length.
   *
   * @param in a buffer that holds at least {@link #HEADER_BYTES} bytes of the frame
   * @param at the index of the frame's first byte
   * @param bytesMax the connection's current frame size limit
   * @return the size of the whole frame
   */
  static int totalBytes(ByteBuf in, int at, int bytesMax) throws WireFormatException {
    if (in.getShort(at + AT_MAGIC) != MAGIC) {
      throw new WireFormatException("this is not the rvi protocol");
    }
    if (in.getByte(at + AT_VERSION) != VERSION) {
      throw new WireFormatException(
          "protocol version " + in.getByte(at + AT_VERSION) + ", this is version " + VERSION);
    }
    int rest = in.getInt(at);
    if (rest < HEADER_BYTES - Integer.BYTES || rest > bytesMax - Integer.BYTES) {
      throw new WireFormatException(
          "a frame of " + (rest & 0xffffffffL) + " bytes; at most " + bytesMax + " are allowed");
    }
    return rest + Integer.BYTES;
  }

  /**
   * Decodes a complete frame.
   *
   * @param at the index of the frame's first byte
   * @param totalBytes the frame's size, as returned by {@link #totalBytes}
   */
  static Frame decode(ByteBuf in, int at, int totalBytes) throws WireFormatException {
    int fieldsBytes = in.getInt(at + AT_FIELDS_BYTES);
    if (fieldsBytes < 0 || fieldsBytes > totalBytes - HEADER_BYTES) {
      throw new WireFormatException("fields of " + fieldsBytes + " bytes in " + totalBytes);
    }
    if (in.getInt(at + AT_CRC) != crc(in, at, fieldsBytes)) {
      throw new WireFormatException("a frame that fails its checksum");
    }
    MessageType type = MessageType.of(in.getByte(at + AT_TYPE));
    Message message = type.decode(in.slice(at + HEADER_BYTES, fieldsBytes));
    int payloadAt = at + HEADER_BYTES + fieldsBytes;
    ByteBuf payload = in.slice(payloadAt, at + totalBytes - payloadAt);
    return new Frame(type, in.getInt(at + AT_CORRELATION), message, payload);
  }

  /**
   * Encodes a frame. A small payload is copied into the returned buffer and released. If {@link
   * #isWrittenSeparately} is true, the caller must instead write the payload directly after that
   * buffer.
   *
   * @param correlation the id of this request, or of the request being answered
   * @param payload record batches, or null
   */
  static ByteBuf encode(
      ByteBufAllocator allocator, int correlation, Message message, @Nullable ByteBuf payload) {
    int payloadBytes = payload == null ? 0 : payload.readableBytes();
    int copied = isWrittenSeparately(payload) ? 0 : payloadBytes;
    ByteBuf out = allocator.directBuffer(HEADER_BYTES + FIELDS_BYTES_TYPICAL + copied);
    out.writeZero(HEADER_BYTES);
    message.encode(out);
    int fieldsBytes = out.writerIndex() - HEADER_BYTES;
    out.setInt(0, HEADER_BYTES - Integer.BYTES + fieldsBytes + payloadBytes);
    out.setShort(AT_MAGIC, MAGIC);
    out.setByte(AT_VERSION, VERSION);
    out.setByte(AT_TYPE, message.type().code());
    out.setInt(AT_CORRELATION, correlation);
    out.setInt(AT_FIELDS_BYTES, fieldsBytes);
    out.setInt(AT_CRC, crc(out, 0, fieldsBytes));
    if (payload != null && !isWrittenSeparately(payload)) {
      out.writeBytes(payload, payload.readerIndex(), payloadBytes);
      payload.release();
    }
    return out;
  }

  /** Whether a payload is too large to copy, and so is written as a separate buffer. */
  static boolean isWrittenSeparately(@Nullable ByteBuf payload) {
    return payload != null && payload.readableBytes() > COPY_BYTES_MAX;
  }

  private static int crc(ByteBuf buffer, int at, int fieldsBytes) {
    CRC32C crc = new CRC32C();
    crc.update(buffer.nioBuffer(at, AT_CRC));
    crc.update(buffer.nioBuffer(at + HEADER_BYTES, fieldsBytes));
    return (int) crc.getValue();
  }
}
