package io.rvi.raft.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of one connection into frames. At the first malformed frame, the decoder reports
 * an {@link IOException} to the pipeline and discards all further bytes.
 *
 * <p>A frame that does not arrive at once is gathered in a direct buffer of its own. A connection
 * between frames therefore holds little more than one read from its socket, whatever it has
 * carried.
 */
public final class FrameDecoder extends ByteToMessageDecoder {
  /** The bytes of a body that a {@link Gate} sees. Heartbeats, votes and most queries fit. */
  private static final int HEAD_BYTES = 4 << 10;

  /** The bytes of a frame that a connection gathers without asking. Several batches fit. */
  static final int FIRST_PART_BYTES = 256 << 10;

  /**
   * Decides when a frame may take memory. After a refusal, the gate's owner must stop the channel's
   * reads, and later call {@link #resume}. Each method gets the start of the body as {@code head},
   * or all of a small body.
   */
  public interface Gate {
    /** Whether the decoder may gather more of a frame than {@link #FIRST_PART_BYTES}. */
    default boolean mayGather(Frame.Kind kind, int bodyBytes, ByteBuffer head) {
      return true;
    }

    /** Whether the decoder may parse and deliver a frame that has arrived completely. */
    boolean admits(Frame.Kind kind, int bodyBytes, ByteBuffer head);
  }

  /** A frame that is being gathered. {@code body} has its head, and may grow to its length. */
  private record Partial(Frame.Kind kind, long id, ByteBuf body) {}

  private final int bodyBytesMax;
  private Gate gate = (kind, bodyBytes, head) -> true;
  private @Nullable Partial partial;
  private long receivedBytes;
  private boolean failed;

  FrameDecoder(int bodyBytesMax) {
    this.bodyBytesMax = bodyBytesMax;
  }

  public void setGate(Gate gate) {
    this.gate = gate;
  }

  /** Decodes the bytes that were held back by the gate. Must not be called during a read. */
  public static void resume(Channel channel) {
    channel.pipeline().fireChannelRead(Unpooled.EMPTY_BUFFER).fireChannelReadComplete();
  }

  public long receivedBytes() {
    return receivedBytes;
  }

  /** Whether a frame has begun to arrive and has not been delivered. */
  public boolean isInFrame() {
    return partial != null || actualReadableBytes() > 0;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
    receivedBytes += ((ByteBuf) bytes).readableBytes();
    super.channelRead(context, bytes);
  }

  /** The superclass would go on reading from a stopped channel until it has a whole frame. */
  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    discardSomeReadBytes();
    context.fireChannelReadComplete();
  }

  @Override
  protected void handlerRemoved0(ChannelHandlerContext context) {
    if (partial != null) {
      partial.body().release();
      partial = null;
    }
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    try {
      Frame frame = null;
      if (partial != null) {
        frame = gather(partial, in);
      } else if (!failed && in.readableBytes() >= Integer.BYTES) {
        frame = next(context, in);
      }
      if (frame != null) {
        out.add(frame);
      }
    } catch (IOException malformed) {
      failed = true;
      context.fireExceptionCaught(malformed);
    }
    if (failed) {
      in.skipBytes(in.readableBytes());
    }
  }

  /**
   * Decodes the next frame, or returns null if it is incomplete. The frame's length is checked
   * without waiting for the body.
   */
  private @Nullable Frame next(ChannelHandlerContext context, ByteBuf in) throws IOException {
    int start = in.readerIndex();
    if (in.getByte(start) != Frame.MAGIC) {
      throw new MalformedFrameException(
          "the bytes are not a frame of rvi's Raft backend; check the address");
    }
    if (in.getByte(start + 1) != Frame.VERSION) {
      throw new MalformedFrameException(
          "a frame has version "
              + in.getUnsignedByte(start + 1)
              + ", but this release reads only version "
              + Frame.VERSION
              + "; give all nodes and clients the same release");
    }
    Frame.Kind kind = Frame.Kind.of(in.getByte(start + 2));
    if (kind == null) {
      throw new MalformedFrameException(
          "a frame has the unknown kind " + in.getUnsignedByte(start + 2));
    }
    if (in.readableBytes() < Frame.HEADER_BYTES) {
      return null;
    }
    int bodyBytes = in.getInt(start + Frame.HEADER_BYTES - Integer.BYTES);
    if (bodyBytes < 0 || bodyBytes > bodyBytesMax) {
      throw new MalformedFrameException(
          "a frame claims "
              + Integer.toUnsignedString(bodyBytes)
              + " bytes, but the limit is "
              + bodyBytesMax
              + "; give all nodes and clients the same record.bytes.max and batchBytes");
    }
    return begin(context, in, kind, bodyBytes);
  }

  private @Nullable Frame begin(
      ChannelHandlerContext context, ByteBuf in, Frame.Kind kind, int bodyBytes)
      throws MalformedFrameException {
    int body = in.readerIndex() + Frame.HEADER_BYTES;
    int headBytes = Math.min(bodyBytes, HEAD_BYTES);
    if (in.writerIndex() - body < headBytes) {
      return null;
    }
    ByteBuffer head = in.nioBuffer(body, headBytes);
    long id = in.getLong(in.readerIndex() + 3);
    if (in.writerIndex() - body < bodyBytes) {
      ByteBuf first =
          context.alloc().directBuffer(Math.min(bodyBytes, FIRST_PART_BYTES), bodyBytes);
      partial = new Partial(kind, id, first.writeBytes(in.readerIndex(body), headBytes));
      return null;
    }
    if (!gate.admits(kind, bodyBytes, head)) {
      return null;
    }
    in.readerIndex(body + bodyBytes);
    return parse(kind, id, in.nioBuffer(body, bodyBytes));
  }

  private @Nullable Frame gather(Partial frame, ByteBuf in) throws MalformedFrameException {
    ByteBuf body = frame.body();
    int bodyBytes = body.maxCapacity();
    if (in.readableBytes() > body.writableBytes() && body.capacity() < bodyBytes) {
      if (!gate.mayGather(frame.kind(), bodyBytes, body.nioBuffer(0, HEAD_BYTES))) {
        return null;
      }
      body.capacity(bodyBytes);
    }
    if (in.readableBytes() < body.maxWritableBytes()) {
      body.writeBytes(in);
      return null;
    }
    // The last bytes stay unread until then, because the superclass decodes only while it has some.
    if (!gate.admits(frame.kind(), bodyBytes, body.nioBuffer(0, HEAD_BYTES))) {
      return null;
    }
    body.writeBytes(in, body.writableBytes());
    partial = null;
    try {
      return parse(frame.kind(), frame.id(), body.nioBuffer());
    } finally {
      body.release();
    }
  }

  private static Frame parse(Frame.Kind kind, long id, ByteBuffer body)
      throws MalformedFrameException {
    try {
      return new Frame(kind, id, kind.parser().parseFrom(body));
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedFrameException("the body of " + kind + " is invalid: " + e.getMessage());
    }
  }
}
