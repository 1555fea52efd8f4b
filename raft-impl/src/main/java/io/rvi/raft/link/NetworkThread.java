package io.rvi.raft.link;

import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ThreadFactoryBuilder;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.bootstrap.ServerBootstrap;
import org.apache.ratis.thirdparty.io.netty.buffer.PooledByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.AdaptiveRecvByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInitializer;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.WriteBufferWaterMark;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.SocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * One Netty event loop, with a pool for the work that may block. A node or client uses a single
 * loop for all its connections, so that a request and the messages that it causes need no handoff
 * between threads. The loop uses NIO, because {@code ReplyWriter} writes to the sockets directly
 * from other threads, which is safe with NIO. An instance is reference-counted, and shuts down when
 * its last reference is released. Thread-safe.
 */
public final class NetworkThread {
  /**
   * The limits on a connection's unsent bytes. A connection counts as full from when its unsent
   * bytes exceed the upper limit until they have drained to the lower limit.
   */
  static final WriteBufferWaterMark UNSENT_BYTES = new WriteBufferWaterMark(512 << 10, 1 << 20);

  private static final int READ_BYTES_MIN = 2 << 10;

  /**
   * A connection that waits for memory keeps the bytes of its last read. A smaller read would split
   * most full batches, which then take another copy.
   */
  private static final int READ_BYTES_MAX = 256 << 10;

  private static final int BACKLOG = 1_024;
  private static final long IDLE_THREAD_S = 2;
  private static final long CLOSE_MAX_S = 5;

  /** The instance that {@link #shared()} returns. Guarded by the class's lock. */
  private static @Nullable NetworkThread shared;

  private final EventLoop loop;
  private final ThreadPoolExecutor blocking;
  private final AtomicInteger references = new AtomicInteger(1);

  /** The outgoing connections that are still open. Accessed only on the event loop. */
  private final Set<Connection> connections = new HashSet<>();

  /** Creates an instance with a single reference. Its threads start when they are first needed. */
  public NetworkThread(String name) {
    ThreadFactory threads = new DefaultThreadFactory(name + "-network", true);
    this.loop = new NioEventLoopGroup(1, threads).next();
    this.blocking =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_THREAD_S,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            new ThreadFactoryBuilder()
                .setDaemon(true)
                .setNameFormat(name.replace("%", "%%") + "-worker-%d")
                .build(),
            (task, closed) -> task.run());
  }

  /**
   * Returns a new reference to the JVM-wide instance, which serves occasional requests between
   * nodes.
   */
  public static synchronized NetworkThread shared() {
    if (shared == null || shared.references.getAndUpdate(n -> n == 0 ? 0 : n + 1) == 0) {
      shared = new NetworkThread("raft-links");
    }
    return shared;
  }

  /** Adds a reference, unless the last one has already been released. */
  public NetworkThread retain() {
    references.updateAndGet(n -> n == 0 ? 0 : n + 1);
    return this;
  }

  /** Drops a reference. Releasing the last reference closes all connections, without waiting. */
  public void release() {
    if (references.getAndUpdate(n -> Math.max(0, n - 1)) == 1) {
      loop.execute(this::end);
    }
  }

  /**
   * Shuts down the threads and closes each connection. Netty would close the channels by itself,
   * but would not fail the requests that are still waiting to connect.
   */
  private void end() {
    var unused = loop.parent().shutdownGracefully(0, CLOSE_MAX_S, TimeUnit.SECONDS);
    List.copyOf(connections).forEach(Connection::close);
    blocking.shutdown();
  }

  void opened(Connection connection) {
    connections.add(connection);
  }

  void ended(Connection connection) {
    connections.remove(connection);
  }

  boolean anyOpen(Predicate<Connection> test) {
    return connections.stream().anyMatch(test);
  }

  /** Waits, for a bounded time, until the last release has closed all connections. */
  public void awaitEnd() {
    var unused = loop.terminationFuture().awaitUninterruptibly(CLOSE_MAX_S, TimeUnit.SECONDS);
  }

  public EventLoop loop() {
    return loop;
  }

  /** Queues a task for the loop. Returns false, and drops the task, if the loop has ended. */
  public boolean submit(Runnable task) {
    try {
      loop.execute(task);
      return true;
    } catch (RejectedExecutionException ended) {
      return false;
    }
  }

  /**
   * Returns the executor for blocking work. It runs each task on a separate thread, so callers must
   * limit the number of their tasks. After the last release, tasks run on the caller's thread.
   */
  public Executor blocking() {
    return blocking;
  }

  /**
   * Runs a short task on an executor, or on the calling thread if the JVM cannot start another
   * thread. That may delay the caller, but dropping the task would leave a request incomplete
   * forever.
   */
  public static void executeOrRun(Executor executor, Runnable task) {
    try {
      executor.execute(task);
    } catch (OutOfMemoryError noThread) {
      task.run();
    }
  }

  /**
   * Starts listening on an endpoint, and blocks until the port is bound. Each accepted connection
   * delivers its frames to a new handler.
   */
  public void listen(
      Endpoint endpoint, int bodyBytesMax, Function<Channel, ChannelHandler> handlers)
      throws IOException {
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childHandler(initializer(bodyBytesMax, handlers))
            .bind(new InetSocketAddress(endpoint.host(), endpoint.port()))
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException("can't listen at " + endpoint, bound.cause());
    }
  }

  ChannelFuture connect(
      InetSocketAddress address, Duration timeout, int bodyBytesMax, ChannelHandler handler) {
    return new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(timeout.toMillis()))
        .handler(initializer(bodyBytesMax, channel -> handler))
        .connect(address);
  }

  private static ChannelHandler initializer(
      int bodyBytesMax, Function<Channel, ChannelHandler> handlers) {
    return new ChannelInitializer<SocketChannel>() {
      @Override
      protected void initChannel(SocketChannel channel) {
        channel
            .config()
            .setTcpNoDelay(true)
            .setKeepAlive(true)
            .setAllocator(PooledByteBufAllocator.DEFAULT)
            .setWriteBufferWaterMark(UNSENT_BYTES)
            .setRecvByteBufAllocator(
                new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_MIN, READ_BYTES_MAX));
        channel.pipeline().addLast(new FrameDecoder(bodyBytesMax), handlers.apply(channel));
      }
    };
  }
}
