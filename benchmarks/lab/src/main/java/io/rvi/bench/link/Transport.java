package io.rvi.bench.link;

import io.netty.channel.EventLoop;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.rvi.bench.os.TimedWaits;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The Netty transport of a link.
 *
 * @param loop the event loop for all of the link's channels
 * @param serverChannel the channel type of the listener
 * @param channel the channel type of the connections
 * @param timer a precise timer for use with NIO, whose event loop rounds delays up to milliseconds;
 *     null with epoll
 * @param ownDelayNs the {@link OwnDelay} of each direction
 */
record Transport(
    EventLoop loop,
    Class<? extends ServerSocketChannel> serverChannel,
    Class<? extends SocketChannel> channel,
    @Nullable ScheduledExecutorService timer,
    long ownDelayNs) {
  /** Runs a task on the loop when {@link System#nanoTime} reaches the deadline. */
  void runAt(long dueNs, Runnable task) {
    if (timer == null) {
      var unused = loop.schedule(task, dueNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    } else {
      TimedWaits.runAt(timer, dueNs, () -> loop.execute(task));
    }
  }
}
