package io.rvi.raft.transport;

import io.rvi.raft.link.Frame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOutboundBuffer;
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

  /** Whether a reply has been passed to the socket since {@link #flowSinceLastCall}. */
  private boolean hasWritten;

  /** How much of Netty's oldest write the socket had taken at that call. */
  private long progressAtCall;

  /** What has become of the replies in a period. */
  enum Flow {
    /** There were none. */
    NONE,
    /** The socket has taken bytes. */
    MOVING,
    /** Bytes are waiting, and the socket has taken none. */
    STUCK
  }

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
    write(reply, () -> {});
  }

  /** Writes a reply, and runs {@code done} once it no longer takes memory. */
  void write(Frame reply, Runnable done) {
    try {
      if (reply.size(bodyBytesMax) > SMALL_BYTES_MAX) {
        queue(reply.encode(channel.alloc(), bodyBytesMax), done);
      } else {
        writeSmall(reply, done);
      }
    } catch (IOException | OutOfMemoryError e) {
      done.run();
      fail(e);
    }
  }

  /** Sends a progress report, unless earlier bytes have yet to leave. */
  synchronized void reportProgress() {
    if (queued == 0) {
      boolean before = hasWritten;
      write(Frame.PROGRESS);
      hasWritten = before;
    }
  }

  /** Must be called on the network thread. */
  Flow flowSinceLastCall() {
    AbstractNioChannel.NioUnsafe unsafe = ((AbstractNioChannel) channel).unsafe();
    ChannelOutboundBuffer unsent = unsafe.outboundBuffer();
    boolean isWaiting = unsent != null && !unsent.isEmpty();
    if (isWaiting) {
      // Linux reports room only once a third of the socket's buffer is free, which can take many
      // seconds on a slow link.
      unsafe.forceFlush();
    }
    long progress = unsent == null ? 0 : unsent.currentProgress();
    synchronized (this) {
      boolean hasMoved = hasWritten || progress != progressAtCall;
      hasWritten = false;
      progressAtCall = progress;
      if (hasMoved) {
        return Flow.MOVING;
      }
      return isWaiting ? Flow.STUCK : Flow.NONE;
    }
  }

  private synchronized void writeSmall(Frame reply, Runnable done) throws IOException {
    reply.writeTo(small.clear());
    small.flip();
    if (queued == 0) {
      hasWritten |= socket.write(small) > 0;
    }
    if (small.hasRemaining()) {
      queue(Unpooled.copiedBuffer(small), done);
    } else {
      done.run();
    }
  }

  /**
   * Passes bytes to Netty. They always go through the event loop's queue, so that they cannot
   * overtake the rest of an earlier frame.
   */
  private synchronized void queue(ByteBuf bytes, Runnable done) {
    queued++;
    boolean isQueued =
        submit(
            () -> {
              var unused =
                  channel
                      .writeAndFlush(bytes)
                      .addListener(write -> written(write.isSuccess(), done));
            });
    if (!isQueued) {
      bytes.release();
    }
  }

  private void written(boolean success, Runnable done) {
    done.run();
    if (success) {
      synchronized (this) {
        queued--;
        hasWritten = true;
      }
    } else {
      var unused = channel.close();
    }
  }

  /** Checks the channel on its own thread, because a closed one has no handler for the failure. */
  private void fail(Throwable cause) {
    var unused =
        submit(
            () -> {
              if (channel.isOpen()) {
                channel.pipeline().fireExceptionCaught(cause);
              }
            });
  }

  private boolean submit(Runnable task) {
    try {
      channel.eventLoop().execute(task);
      return true;
    } catch (RejectedExecutionException closed) {
      return false;
    }
  }
}
