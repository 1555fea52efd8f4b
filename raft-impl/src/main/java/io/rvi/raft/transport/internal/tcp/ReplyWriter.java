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
 * each reply. Here the completing thread writes a small reply to the socket itself. Netty gets a
 * large reply, whatever the socket does not take, and everything behind those.
 */
final class ReplyWriter {
  private static final int SMALL_BYTES_MAX = 512;

  private final Channel channel;
  private final SocketChannel socket;
  private final int bodyBytesMax;

  // Guarded by this.
  private final ByteBuffer small = ByteBuffer.allocate(SMALL_BYTES_MAX);

  /** Writes that Netty has yet to finish. Only while there are none may this use the socket. */
  private int queued;

  ReplyWriter(Channel channel, int bodyBytesMax) {
    this.channel = channel;
    this.socket = (SocketChannel) ((AbstractNioChannel) channel).unsafe().ch();
    this.bodyBytesMax = bodyBytesMax;
  }

  /** A reply that cannot be written ends the connection, because its peer must not wait for it. */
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

  /** Always goes through the loop's queue, so that the rest of a frame is not overtaken. */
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
