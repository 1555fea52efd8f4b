package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Splits a byte stream into frames. A frame that is complete within one socket read is decoded in
 * place. A frame that spans reads is gathered in a buffer that grows as bytes arrive, up to the
 * frame's length.
 *
 * <p>Netty's {@code ByteToMessageDecoder} is not used because its cumulation buffer allocates
 * memory ahead of the bytes received.
 */
final class FrameReader {
  /**
   * The maximum initial size of the buffer for an incomplete frame, however long the frame claims
   * to be.
   */
  private static final int GATHER_BYTES_FIRST = 64 << 10;

  private final ByteBufAllocator allocator;
  private final Sink sink;
  private final InboundFrames inbound;

  /**
   * The bytes received so far of an incomplete frame, or null if there is no such frame. The buffer
   * holds at least one byte, and less than the whole frame.
   */
  private @Nullable ByteBuf gathered;

  /** The number of frames that have spanned reads, including the current incomplete one. */
  private long split;

  /** How much of the {@link #inbound} budget the incomplete frame holds. */
  private long held;

  private int bytesMax = Frame.HELLO_BYTES_MAX;
  private boolean ofClient = true;

  /**
   * Creates a reader that accepts only handshake-sized frames until {@link #greeted} is called.
   *
   * @param inbound the memory budget for incomplete frames, shared by all connections
   */
  FrameReader(ByteBufAllocator allocator, Sink sink, InboundFrames inbound) {
    this.allocator = allocator;
    this.sink = sink;
    this.inbound = inbound;
  }

  /** Receives frames in order. */
  interface Sink {
    /** Handles a frame. Its payload is valid only during the call, unless it is retained. */
    void accept(Frame frame) throws WireFormatException;

    /**
     * Whether the sink accepts more frames. Returns false once the sink has closed its connection.
     */
    boolean open();
  }

  /**
   * Raises the frame size limit after the handshake.
   *
   * @param client whether the peer is a client; nodes are exempt from the memory budget, so that
   *     replicas do not fall behind
   */
  void greeted(int frameBytesMax, boolean client) {
    bytesMax = frameBytesMax;
    ofClient = client;
  }

  /** The sequence number of the current incomplete frame, starting at 1, or 0 if there is none. */
  long unfinished() {
    return gathered == null ? 0 : split;
  }

  /** Consumes bytes from the socket. The caller remains responsible for releasing the buffer. */
  void read(ByteBuf in) throws WireFormatException {
    while (in.isReadable() && sink.open()) {
      if (gathered != null) {
        gather(in, gathered);
      } else if (!readInPlace(in)) {
        gathered = allocator.directBuffer(Math.max(in.readableBytes(), Frame.HEADER_BYTES));
        split++;
      }
    }
  }

  private boolean readInPlace(ByteBuf in) throws WireFormatException {
    if (in.readableBytes() < Frame.HEADER_BYTES) {
      return false;
    }
    int totalBytes = Frame.totalBytes(in, in.readerIndex(), bytesMax);
    if (in.readableBytes() < totalBytes) {
      return false;
    }
    Frame frame = Frame.decode(in, in.readerIndex(), totalBytes);
    in.skipBytes(totalBytes);
    sink.accept(frame);
    return true;
  }

  private void gather(ByteBuf in, ByteBuf target) throws WireFormatException {
    take(in, target, Frame.HEADER_BYTES);
    if (target.readableBytes() < Frame.HEADER_BYTES) {
      return;
    }
    int totalBytes = Frame.totalBytes(target, 0, bytesMax);
    int missingBytes = totalBytes - target.readableBytes();
    int nextBytes = Math.min(missingBytes, Math.max(GATHER_BYTES_FIRST, in.readableBytes()));
    int endBytes = target.readableBytes() + nextBytes;
    holdRoom(
        endBytes <= target.capacity()
            ? target.capacity()
            : allocator.calculateNewCapacity(endBytes, Integer.MAX_VALUE),
        totalBytes);
    target.ensureWritable(nextBytes);
    take(in, target, totalBytes);
    if (target.readableBytes() < totalBytes) {
      return;
    }
    gathered = null;
    try {
      sink.accept(Frame.decode(target, 0, totalBytes));
    } finally {
      target.release();
      giveRoomBack();
    }
  }

  private void holdRoom(int bytes, int totalBytes) throws WireFormatException {
    long more = bytes - held;
    if (!ofClient || more <= 0) {
      return;
    }
    if (!inbound.take(more, held)) {
      throw new WireFormatException(
          "a partial frame of "
              + totalBytes
              + " bytes, while other connections' unfinished frames fill the receive memory");
    }
    held += more;
  }

  private void giveRoomBack() {
    inbound.release(held);
    held = 0;
  }

  /** Moves bytes until the target holds {@code upTo} bytes or the source is empty. */
  private static void take(ByteBuf in, ByteBuf target, int upTo) {
    int bytes = Math.min(in.readableBytes(), upTo - target.readableBytes());
    if (bytes > 0) {
      target.writeBytes(in, bytes);
    }
  }

  /** Releases the buffer of an incomplete frame, if there is one. */
  void close() {
    if (gathered != null) {
      gathered.release();
      gathered = null;
      giveRoomBack();
    }
  }
}
