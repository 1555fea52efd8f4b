package io.rvi.raft.link.internal.tcp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of one connection into frames. At the first malformed frame, the decoder reports
 * an {@link IOException} to the pipeline and discards all further bytes.
 */
final class FrameDecoder extends ByteToMessageDecoder {
  /** The start of HTTP/2's preface, which a gRPC client sends first. */
  private static final int GRPC_CLIENT = 'P' << 24 | 'R' << 16 | 'I' << 8 | ' ';

  /** The length and type of a short SETTINGS frame, which a gRPC server sends first. */
  private static final int GRPC_SERVER = 0x04;

  private static final int GRPC_SERVER_MASK = 0xffff00ff;

  private final int bodyBytesMax;
  private boolean failed;

  FrameDecoder(int bodyBytesMax) {
    this.bodyBytesMax = bodyBytesMax;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    try {
      Frame frame = failed || in.readableBytes() < Integer.BYTES ? null : next(context, in);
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
    int first = in.getInt(start);
    if (first == GRPC_CLIENT || (first & GRPC_SERVER_MASK) == GRPC_SERVER) {
      throw new GrpcPeerException(context.channel().remoteAddress());
    }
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
              + "; upgrade it");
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
    if (in.readableBytes() - Frame.HEADER_BYTES < bodyBytes) {
      return null;
    }
    long id = in.getLong(start + 3);
    ByteBuffer body = in.nioBuffer(start + Frame.HEADER_BYTES, bodyBytes);
    in.skipBytes(Frame.HEADER_BYTES + bodyBytes);
    try {
      return new Frame(kind, id, kind.parser().parseFrom(body));
    } catch (InvalidProtocolBufferException e) {
      throw new MalformedFrameException("the body of " + kind + " is invalid: " + e.getMessage());
    }
  }
}
