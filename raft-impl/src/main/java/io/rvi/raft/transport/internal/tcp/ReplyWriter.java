package io.rvi.raft.transport.internal.tcp;

import io.rvi.raft.link.internal.tcp.Frame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.nio.AbstractNioChannel;

/**
 * Writes the replies of one connection. Thread-safe, and never blocks.
 *
 * <p>Ratis completes requests on its own threads, and Netty would wake the network thread to write
 * each reply. Here the completing thread writes a small reply to the socket itself. Netty writes
 * large replies, any bytes that the socket does not accept, and all replies that queue behind them.
 */
final class ReplyWriter {
  private static final int SMALL_BYTES_MAX = 512;

  private final Channel channel;
  private final SocketChannel socket;
  private final int bodyBytesMax;

  // The buffer for small replies. Guarded by this.
  private final ByteBuffer small = ByteBuffer.allocate(SMALL_BYTES_MAX);

  /**
   * The number of writes that Netty has yet to finish. This class may write directly to the socket
   * only while this number is 0.
   */
  private int queued;

  ReplyWriter(Channel channel, int bodyBytesMax) {
    this.channel = channel;
    this.socket = (SocketChannel) ((AbstractNioChannel) channel).unsafe().ch();
    this.bodyBytesMax = bodyBytesMax;
  }

  /**
   * Writes a reply. If that fails, closes the connection, so that the peer does not keep waiting
   * for the reply.
   */
  void write(Frame reply) {
    try {
      if (reply.size(bodyBytesMax) > SMALL_BYTES_MAX) {
        queue(reply.encode(channel.alloc(), bodyBytesMax));
      } else {
        writeSmall(reply);
      }
    } catch (IOException | OutOfMemoryError e) {
      if (channel.isOpen()) {
        channel.pipeline().fireExceptionCaught(e);
      }
    }
  }

  private synchronized void writeSmall(Frame reply) throws IOException {
    reply.writeTo(small.clear());
    small.flip();
    if (queued == 0) {
      socket.write(small);
    }
    if (small.hasRemaining()) {
      queue(Unpooled.copiedBuffer(small));
    }
  }

  /**
   * Passes bytes to Netty. They always go through the event loop's queue, so that they cannot
   * overtake the rest of an earlier frame.
   */
  private synchronized void queue(ByteBuf bytes) {
    queued++;
    try {
      channel
          .eventLoop()
          .execute(
              () -> {
                var unused =
                    channel.writeAndFlush(bytes).addListener(write -> written(write.isSuccess()));
              });
    } catch (RejectedExecutionException closed) {
      bytes.release();
    }
  }

  private synchronized void written(boolean success) {
    if (success) {
      queued--;
    } else {
      var unused = channel.close();
    }
  }
}
