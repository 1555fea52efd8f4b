package io.rvi.isr.wire;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The event loops and sockets of one node or client. It uses native epoll if available, and NIO
 * otherwise. Each connection is confined to one loop.
 */
public final class Transport implements AutoCloseable {
  /**
   * The maximum frame size for both nodes and clients. It is not configurable, because every reader
   * must be able to receive any batch that another client wrote. Memory is allocated only as bytes
   * arrive.
   */
  public static final int FRAME_BYTES_MAX = 64 << 20;

  /** The maximum batch size. Such a batch fits in a frame together with any message's fields. */
  public static final int BATCH_BYTES_MAX = FRAME_BYTES_MAX / 2;

  /** How long {@link #close} waits for the loops to terminate, which is normally immediate. */
  private static final long CLOSE_MS_MAX = 5_000;

  /** The accept backlog, sized for many clients reconnecting at once after a node restart. */
  private static final int BACKLOG = 1_024;

  private static final int KEEP_IDLE_S = 30;
  private static final int KEEP_INTERVAL_S = 10;
  private static final int KEEP_PROBES = 3;

  private static final int READ_BYTES_MIN = 512;
  private static final int READ_BYTES_FIRST = 4 << 10;
  private static final int READ_BYTES_MAX = 256 << 10;

  private final EventLoopGroup group;
  private final ChannelGroup channels;
  private final boolean epoll;
  private final int frameBytesMax;
  private final HostNames names;
  private final InboundFrames inbound = InboundFrames.ofThisProcess();
  private final OutboundRecords outbound;

  private Transport(
      EventLoopGroup group,
      boolean epoll,
      int frameBytesMax,
      HostNames names,
      OutboundRecords outbound) {
    this.group = group;
    this.outbound = outbound;
    this.names = names;
    this.epoll = epoll;
    this.frameBytesMax = frameBytesMax;
    this.channels = new DefaultChannelGroup(group.next(), true);
  }

  /**
   * Starts the event loops.
   *
   * @param name the prefix of their thread names
   * @param threads 1 or more
   * @param frameBytesMax the maximum frame size on any connection
   */
  public static Transport start(String name, int threads, int frameBytesMax) {
    return start(
        name, threads, frameBytesMax, InetAddress::getByName, OutboundRecords.ofThisProcess());
  }

  /** Like {@link #start(String, int, int)}, with a custom name resolver and outbound budget. */
  static Transport start(
      String name,
      int threads,
      int frameBytesMax,
      HostNames.Lookup lookup,
      OutboundRecords outbound) {
    boolean epoll = Epoll.isAvailable();
    EventLoopGroup group =
        new MultiThreadIoEventLoopGroup(
            threads,
            new DefaultThreadFactory(name, true),
            epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    HostNames names = new HostNames(new DefaultThreadFactory(name + "-names", true), lookup);
    return new Transport(group, epoll, frameBytesMax, names, outbound);
  }

  /** The next event loop in round-robin order. */
  public EventLoop eventLoop() {
    return group.next();
  }

  /**
   * Starts serving requests at an address, and returns once the address is bound.
   *
   * @param cluster the cluster's name; peers of other clusters are rejected
   * @param node the local node id
   * @param requests the handler for the requests of all accepted connections
   * @throws IOException if the address cannot be bound; the message names it
   */
  public void listen(Endpoint listen, String cluster, int node, RequestHandler requests)
      throws IOException {
    ServerBootstrap bootstrap =
        new ServerBootstrap()
            .group(group)
            .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
            .option(ChannelOption.SO_BACKLOG, BACKLOG)
            .option(ChannelOption.SO_REUSEADDR, true)
            .childOption(ChannelOption.TCP_NODELAY, true)
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .childHandler(
                initializer(
                    () ->
                        new ConnectionHandler(
                            new ListenGreeting(cluster, node),
                            frameBytesMax,
                            requests,
                            inbound,
                            outbound)));
    if (epoll) {
      // If a client's host vanishes, detect it within a minute rather than after hours.
      bootstrap
          .childOption(EpollChannelOption.TCP_KEEPIDLE, KEEP_IDLE_S)
          .childOption(EpollChannelOption.TCP_KEEPINTVL, KEEP_INTERVAL_S)
          .childOption(EpollChannelOption.TCP_KEEPCNT, KEEP_PROBES);
    }
    var bound = bootstrap.bind(new InetSocketAddress(listen.host(), listen.port()));
    bound.awaitUninterruptibly();
    if (!bound.isSuccess()) {
      Throwable cause = bound.cause();
      throw new IOException("cannot listen at " + listen + ": " + cause.getMessage(), cause);
    }
    channels.add(bound.channel());
  }

  /**
   * Creates a link to a node. The link connects on first use and reconnects after a failure.
   *
   * @param loop the event loop on which the link is used
   * @param requests the handler for requests that the node sends over this link
   */
  public Link link(LinkTarget target, EventLoop loop, RequestHandler requests) {
    return new Link(this, target, loop, requests);
  }

  /**
   * Starts connecting to a node.
   *
   * @param greeting the connecting side of the handshake. It is notified directly if the attempt
   *     fails, because Netty does not tell a channel's handler when the channel closes without ever
   *     having been active
   * @return the channel, which the caller closes if the attempt times out
   */
  Channel dial(
      LinkTarget target,
      EventLoop loop,
      RequestHandler requests,
      ConnectionHandler.Greeting greeting) {
    Bootstrap bootstrap =
        new Bootstrap()
            .group(loop)
            .channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class)
            .resolver(names)
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.SO_KEEPALIVE, true)
            .option(
                ChannelOption.CONNECT_TIMEOUT_MILLIS,
                (int) TimeUnit.NANOSECONDS.toMillis(target.connectNanosMax()))
            .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
            .handler(
                initializer(
                    () ->
                        new ConnectionHandler(
                            greeting, frameBytesMax, requests, inbound, outbound)));
    ChannelFuture dialled = bootstrap.connect(HostNames.addressOf(target.endpoint()));
    dialled.addListener(
        done -> {
          if (!done.isSuccess()) {
            Runnable end = () -> greeting.ended("cannot connect: " + done.cause().getMessage());
            if (loop.inEventLoop()) {
              end.run();
            } else {
              loop.execute(end); // The listener runs off the loop if file descriptors run out.
            }
          }
        });
    return dialled.channel();
  }

  private static AdaptiveRecvByteBufAllocator readSizes() {
    return new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, READ_BYTES_MAX);
  }

  private interface HandlerFactory {
    ChannelHandler create();
  }

  private ChannelInitializer<Channel> initializer(HandlerFactory factory) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel channel) {
        channels.add(channel);
        channel.config().setRecvByteBufAllocator(readSizes());
        channel.pipeline().addLast(factory.create());
      }
    };
  }

  /**
   * Closes all connections, which fails all requests in flight, and shuts down the loops. Waits a
   * bounded time for them to terminate, unless called on one of them. Closing again has no effect.
   */
  @Override
  public void close() {
    beginClose();
    if (!onOwnLoop()) {
      group.terminationFuture().awaitUninterruptibly(CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Starts closing and returns immediately. No new connections are accepted or opened. A blocked
   * loop closes its connections and terminates once it is unblocked.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // Callers wait on the termination future.
  public void beginClose() {
    channels.close();
    group.shutdownGracefully(0, CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
  }

  /** Waits without a timeout until all loops have terminated. Never call it on a loop. */
  public void awaitEnd() {
    var unused = group.terminationFuture().awaitUninterruptibly();
  }

  private boolean onOwnLoop() {
    for (var loop : group) {
      if (loop.inEventLoop()) {
        return true;
      }
    }
    return false;
  }

  /** The listening side of the handshake. */
  record ListenGreeting(String cluster, int node) implements ConnectionHandler.Greeting {
    @Override
    public @Nullable Message first() {
      return null;
    }

    @Override
    public ConnectionHandler.Peer validate(Frame frame, ConnectionHandler.Reply reply)
        throws WireFormatException {
      if (!(frame.message() instanceof SessionMessage.Hello hello)) {
        throw new WireFormatException("a " + frame.type() + " before its Hello");
      }
      if (hello.protocol() != SessionMessage.Hello.PROTOCOL) {
        String detail =
            hello.name()
                + " speaks version "
                + hello.protocol()
                + " of the protocol, but node "
                + node
                + " speaks version "
                + SessionMessage.Hello.PROTOCOL
                + "; stop all nodes, and upgrade the nodes and the clients to the same release";
        reply.send(new SessionMessage.Failure(WireError.UNSUPPORTED, 0, detail));
        throw new WireFormatException("a Hello of another release: " + detail);
      }
      if (!hello.cluster().equals(cluster)) {
        String detail =
            "node " + node + " belongs to cluster " + cluster + ", not to " + hello.cluster();
        reply.send(new SessionMessage.Failure(WireError.WRONG_CLUSTER, 0, detail));
        throw new WireFormatException("a Hello of another cluster, " + hello.cluster());
      }
      reply.send(new SessionMessage.Welcome(node));
      return new ConnectionHandler.Peer(hello.node(), hello.name());
    }
  }
}
