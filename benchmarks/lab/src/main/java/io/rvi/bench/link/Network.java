package io.rvi.bench.link;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * All links of a cluster. Their delays derive from one seed, so creating the same links in the same
 * order gives the same delays.
 */
public final class Network implements AutoCloseable {
  /**
   * The number of event loops. Waking a thread costs more than forwarding a message, and a leader
   * sends to all followers at once, so one loop serves them with the fewest wake-ups. A second one
   * keeps a busy link from delaying all others, but only if it finds a free CPU.
   */
  private static final int LOOPS = Runtime.getRuntime().availableProcessors() < 8 ? 1 : 2;

  private static final long STOP_WAIT_SECONDS = 5;

  private final EventLoopGroup loops;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new PromptThreads());
  private final boolean epoll;
  private final long ownDelayNs = OwnDelay.eachWay().toNanos();
  private final SplittableRandom random;
  private final List<Link> links = new ArrayList<>();

  /** Creates an empty network. The seed determines all delays. */
  public Network(long seed) {
    this.epoll = Epoll.isAvailable();
    this.loops =
        new MultiThreadIoEventLoopGroup(
            LOOPS,
            new PromptThreads(),
            epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    this.random = new SplittableRandom(seed);
  }

  /**
   * Creates and opens a link.
   *
   * @param name identifies the dialer and the target in messages
   * @param listen an unused address for the dialer to connect to
   * @param target the address to forward to
   * @throws StartException if the listen address is in use
   */
  public synchronized Link link(String name, Endpoint listen, Endpoint target)
      throws StartException {
    Transport transport =
        epoll
            ? new Transport(
                loops.next(),
                EpollServerSocketChannel.class,
                EpollSocketChannel.class,
                null,
                ownDelayNs)
            : new Transport(
                loops.next(),
                NioServerSocketChannel.class,
                NioSocketChannel.class,
                timer,
                ownDelayNs);
    Link link = new Link(name, listen, target, transport, random.split());
    link.open();
    links.add(link);
    return link;
  }

  /** Closes all links and waits until their ports are free. */
  @Override
  public synchronized void close() {
    links.forEach(Link::close);
    links.clear();
    loops
        .shutdownGracefully(0, STOP_WAIT_SECONDS, TimeUnit.SECONDS)
        .awaitUninterruptibly(STOP_WAIT_SECONDS, TimeUnit.SECONDS);
    timer.shutdownNow();
  }
}
