package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a stream of bytes into frames. Frames that lie whole in what the socket delivered are read
 * in place; one that is split is gathered in a buffer that grows with the bytes that arrived, at
 * most to the frame's own length.
 *
 * <p>Netty's {@code ByteToMessageDecoder} is not used because its cumulation buffer takes memory
 * ahead of the bytes received.
 */
final class FrameReader {
  /** The first size of a gathering buffer: no claim of a length takes more before bytes arrive. */
  private static final int GATHER_BYTES_FIRST = 64 << 10;

  private final ByteBufAllocator allocator;
  private final Sink sink;
  private final InboundFrames inbound;

  /** The bytes of an incomplete frame, or null; {@code 0 < readableBytes < the frame's length}. */
  private @Nullable ByteBuf gathered;

  /** How many frames came in pieces, the incomplete one included. */
  private long split;

  /** What of {@link #inbound} the incomplete frame holds. */
  private long held;

  private int bytesMax = Frame.HELLO_BYTES_MAX;
  private boolean ofClient = true;

  /**
   * Reads greetings at first.
   *
   * @param inbound room for unfinished frames, shared by all connections
   */
  FrameReader(ByteBufAllocator allocator, Sink sink, InboundFrames inbound) {
    this.allocator = allocator;
    this.sink = sink;
    this.inbound = inbound;
  }

  /** Takes frames in their order. */
  interface Sink {
    /** Takes a frame, whose payload is valid during the call unless retained. */
    void accept(Frame frame) throws WireFormatException;

    /** Whether frames are still wanted: a sink that closed its connection takes no more. */
    boolean open();
  }

  /**
   * Takes longer frames from now on.
   *
   * @param frameBytesMax their greatest length
   * @param client whether a client sends them; what a node sends always has room, as replicas would
   *     fall behind else
   */
  void greeted(int frameBytesMax, boolean client) {
    bytesMax = frameBytesMax;
    ofClient = client;
  }

  /** The number of the frame that has begun and is not complete, 1 or more; 0 for none. */
  long unfinished() {
    return gathered == null ? 0 : split;
  }

  /**
   * Takes bytes from the socket.
   *
   * @param in the bytes; not released here
   */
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

  /** Moves bytes until the target holds {@code upTo} or the source is empty. */
  private static void take(ByteBuf in, ByteBuf target, int upTo) {
    int bytes = Math.min(in.readableBytes(), upTo - target.readableBytes());
    if (bytes > 0) {
      target.writeBytes(in, bytes);
    }
  }

  /** Frees what was gathered. */
  void close() {
    if (gathered != null) {
      gathered.release();
      gathered = null;
      giveRoomBack();
    }
  }
}
