package io.rvi.raft.transport.internal.grpc;

import java.nio.channels.SocketChannel;
import java.util.function.BiConsumer;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBufUtil;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.nio.AbstractNioChannel;
import org.apache.ratis.thirdparty.io.netty.handler.codec.ByteToMessageDecoder;

/**
 * Looks at the first bytes of an accepted connection. If they are not gRPC's, this handler passes
 * them on and leaves the pipeline, so it costs later frames nothing. If they are, it detaches the
 * socket from its channel, and removes all the channel's handlers.
 */
final class PrefaceDetector extends ChannelInboundHandlerAdapter {
  /** The start of HTTP/2's preface, which a gRPC client sends first. */
  private static final int PREFACE = 'P' << 24 | 'R' << 16 | 'I' << 8 | ' ';

  private final BiConsumer<SocketChannel, byte[]> grpc;
  private ByteBuf received = Unpooled.EMPTY_BUFFER;
  private boolean detaching;

  /**
   * Creates the handler for one connection.
   *
   * @param grpc takes ownership of a detached socket, and gets the bytes already read from it
   */
  PrefaceDetector(BiConsumer<SocketChannel, byte[]> grpc) {
    this.grpc = grpc;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    received =
        ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), received, (ByteBuf) message);
    if (detaching || received.readableBytes() < Integer.BYTES) {
      return;
    }
    if (received.getInt(received.readerIndex()) == PREFACE) {
      detaching = true;
      context.channel().config().setAutoRead(false);
      var unused = context.deregister().addListener(done -> detach(context));
    } else {
      context.fireChannelRead(take());
      context.pipeline().remove(this);
    }
  }

  private void detach(ChannelHandlerContext context) {
    ByteBuf buffer = take();
    byte[] bytes = ByteBufUtil.getBytes(buffer);
    buffer.release();
    if (context.channel().isOpen()) {
      while (context.pipeline().last() != null) {
        context.pipeline().removeLast();
      }
      grpc.accept((SocketChannel) ((AbstractNioChannel) context.channel()).unsafe().ch(), bytes);
    }
  }

  private ByteBuf take() {
    ByteBuf taken = received;
    received = Unpooled.EMPTY_BUFFER;
    return taken;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    take().release();
  }
}
