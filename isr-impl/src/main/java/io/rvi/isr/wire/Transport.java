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
 * The event loops of one node or client, and its sockets: native epoll where it loads, NIO
 * elsewhere. Everything that belongs to one connection happens on one loop.
 */
public final class Transport implements AutoCloseable {
  /**
   * The longest frame that is taken, by nodes and clients alike: whoever reads gets batches as
   * others have written them, whatever its own settings are. Memory is taken as bytes arrive.
   */
  public static final int FRAME_BYTES_MAX = 64 << 20;

  /** The longest batch that is taken: with any message's fields it fits in a frame. */
  public static final int BATCH_BYTES_MAX = FRAME_BYTES_MAX / 2;

  /** How long a close waits for the loops to end; they have nothing to wait for. */
  private static final long CLOSE_MS_MAX = 5_000;

  /** Connections that wait to be accepted, as after a restart of a node with many clients. */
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
   * Starts event loops.
   *
   * @param name of their threads
   * @param threads 1 or more
   * @param frameBytesMax the longest frame that any connection takes
   */
  public static Transport start(String name, int threads, int frameBytesMax) {
    return start(
        name, threads, frameBytesMax, InetAddress::getByName, OutboundRecords.ofThisProcess());
  }

  /** As {@link #start(String, int, int)}, with other names and another bound. */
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

  /** The next event loop in turn; with one thread, always the same. */
  public EventLoop eventLoop() {
    return group.next();
  }

  /**
   * Serves requests at an address; returns when it is bound.
   *
   * @param cluster only peers of this cluster are welcome
   * @param node the own node id
   * @param requests takes the requests of all connections
   * @throws IOException when the address can't be bound, naming it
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
      // A client whose host went silent is noticed within a minute, and not after hours.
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
   * Keeps a connection to a node. Dials at the first use, and again after it broke.
   *
   * @param target where the node is and who it should be
   * @param loop the event loop that the link is used on
   * @param requests takes requests that the node sends over this connection
   */
  public Link link(LinkTarget target, EventLoop loop, RequestHandler requests) {
    return new Link(this, target, loop, requests);
  }

  /**
   * Dials a node.
   *
   * @param greeting told when that failed; does not hear of it by a close of the channel alone
   * @return the channel, for the caller to close when it has waited long enough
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
              loop.execute(
                  end); // Without a free file descriptor there is no channel, nor its loop.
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
   * Closes all connections, so that each pending request is lost, and ends the loops. Returns when
   * they have ended, unless called on one of them. A second close does nothing.
   */
  @Override
  public void close() {
    beginClose();
    if (!onOwnLoop()) {
      group.terminationFuture().awaitUninterruptibly(CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Begins to close, and returns at once: a loop that is blocked closes its connections and ends as
   * soon as it is not. No connection is accepted or dialled any more.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The loops end when the channels have.
  public void beginClose() {
    channels.close();
    group.shutdownGracefully(0, CLOSE_MS_MAX, TimeUnit.MILLISECONDS);
  }

  /** Waits until all loops have ended, for as long as one is blocked; not for use on a loop. */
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

  /** The greeting of the side that listens. */
  record ListenGreeting(String cluster, int node) implements ConnectionHandler.Greeting {
    @Override
    public @Nullable Message first() {
      return null;
    }

    @Override
    public ConnectionHandler.Peer judge(Frame frame, ConnectionHandler.Reply reply)
        throws WireFormatException {
      if (!(frame.message() instanceof SessionMessage.Hello hello)) {
        throw new WireFormatException("a " + frame.type() + " before its Hello");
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
