package io.rvi.bench.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.util.concurrent.Future;
import io.rvi.spi.Endpoint;
import io.rvi.spi.StartException;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy between one dialer (the side that opens connections) and one target. It is
 * thread-safe, and each call takes effect before it returns.
 */
// Futures can be ignored: a failed write closes its channel, a close cannot fail, and timers are
// never canceled.
@SuppressWarnings("FutureReturnValueIgnored")
public final class Link implements AutoCloseable {
  /**
   * The timeout for a call to the event loop. A loop that does not run a task within this time is
   * stuck.
   */
  private static final long CALL_WAIT_SECONDS = 10;

  private static final int CONNECT_WAIT_MS = 5_000;

  private final String name;
  private final Endpoint listen;
  private final Endpoint target;
  private final Transport transport;

  // All fields below are confined to the event loop.
  private final Map<Direction, Lane> lanes = new EnumMap<>(Direction.class);
  private final Set<Connection> connections = new LinkedHashSet<>();
  private @Nullable Channel listener;
  private boolean refusing;
  private boolean targetDown;
  private boolean discardsAfterClose;
  private long accepted;

  /**
   * The number of responses left until a {@link #cutOnReply} is triggered, or 0 if no such cut is
   * pending.
   */
  private int repliesToCut;

  private CutStyle replyCut = CutStyle.SILENCE;

  Link(
      String name, Endpoint listen, Endpoint target, Transport transport, SplittableRandom random) {
    this.name = name;
    this.listen = listen;
    this.target = target;
    this.transport = transport;
    for (Direction direction : Direction.values()) {
      lanes.put(direction, new Lane(random.split(), transport.ownDelayNs()));
    }
  }

  /** Returns the name for messages, which identifies the dialer and the target. */
  public String name() {
    return name;
  }

  /** Returns the address that the dialer connects to. */
  public Endpoint listen() {
    return listen;
  }

  void open() throws StartException {
    try {
      awaitBound(call(this::updateListener));
    } catch (IllegalStateException e) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "link " + name + " cannot listen at " + listen + ": " + e.getMessage(),
          e);
    }
  }

  /**
   * Sets a direction's delay and bandwidth. The bandwidth also applies to the bytes that are
   * already queued, whereas those bytes keep their delay and their order.
   */
  public void shape(Direction direction, LinkShape shape) {
    call(
        () -> {
          lane(direction).shape(shape, System.nanoTime());
          connections.forEach(Connection::pump);
          return null;
        });
  }

  /**
   * Silently cuts one direction. Its bytes are held back, and delivered after {@link #heal}. A
   * connection that is opened during the cut carries nothing in either direction.
   */
  public void silence(Direction direction) {
    call(
        () -> {
          lane(direction).silent(true);
          connections.forEach(Connection::pump);
          return null;
        });
  }

  /**
   * {@linkplain Connection#abandon Abandons} some of the working connections. New ones still work.
   *
   * @param chosen selects connections by their position, from the oldest at 0
   * @return how many connections were working before
   */
  int abandon(IntPredicate chosen) {
    return call(
        () -> {
          List<Connection> working = connections.stream().filter(c -> !c.isAbandoned()).toList();
          IntStream.range(0, working.size()).filter(chosen).forEach(i -> working.get(i).abandon());
          return working.size();
        });
  }

  /**
   * Makes a response to a dialer that has closed its connection discard the bytes that are still
   * queued, as the dialer's kernel would with those in its own buffer.
   */
  void discardAfterClose() {
    call(() -> discardsAfterClose = true);
  }

  boolean discardsAfterClose() {
    return discardsAfterClose;
  }

  /** Returns how many connections the link has ever accepted. */
  long accepted() {
    return call(() -> accepted);
  }

  /** Resets all connections and refuses new ones. */
  public void refuse() {
    awaitBound(call(this::refuseNow));
  }

  /**
   * Cuts both directions when the target sends its n-th burst from now. This simulates a lost
   * response: the target has handled a request, but the dialer never learns the result. A burst is
   * the data of one read, which equals one response if only one request is in flight at a time.
   *
   * @param n 1 or more
   */
  public void cutOnReply(int n, CutStyle style) {
    if (n < 1) {
      throw new IllegalArgumentException("replies are counted from 1, not " + n);
    }
    call(
        () -> {
          repliesToCut = n;
          replyCut = style;
          return null;
        });
  }

  /**
   * Removes all cuts, including a pending {@link #cutOnReply}. Delays and bandwidth limits stay in
   * effect.
   */
  public void heal() {
    awaitBound(
        call(
            () -> {
              repliesToCut = 0;
              refusing = false;
              lanes.values().forEach(lane -> lane.silent(false));
              List.copyOf(connections).forEach(this::startOrPump);
              return updateListener();
            }));
  }

  /**
   * Sets whether the target's process is down. While it is, connections are refused, as they would
   * be without a proxy.
   */
  public void targetDown(boolean down) {
    awaitBound(
        call(
            () -> {
              targetDown = down;
              return updateListener();
            }));
  }

  /** Returns a snapshot of the link's state. */
  public LinkState state() {
    return call(
        () -> {
          Map<Direction, LinkState.DirectionState> directions = new EnumMap<>(Direction.class);
          lanes.forEach((direction, lane) -> directions.put(direction, lane.state()));
          return new LinkState(listener != null, connections.size(), directions);
        });
  }

  /** Resets all connections and frees the port. Closing again has no effect. */
  @Override
  public void close() {
    if (!transport.loop().isShuttingDown()) {
      refuse();
    }
  }

  /**
   * Counts a response, and triggers the pending cut if the count is reached.
   *
   * @return whether the connections were reset, in which case the caller must drop the response
   */
  boolean cutsThisReply() {
    if (repliesToCut == 0) {
      return false;
    }
    repliesToCut--;
    if (repliesToCut > 0) {
      return false;
    }
    if (replyCut == CutStyle.RESET) {
      refuseNow();
      return true;
    }
    lanes.values().forEach(lane -> lane.silent(true));
    connections.forEach(Connection::pump);
    return false;
  }

  void forget(Connection connection) {
    connections.remove(connection);
    freeBandwidth();
  }

  /**
   * Gives the bandwidth that discarded bytes would have used to the bytes that wait behind them.
   */
  private void freeBandwidth() {
    if (lanes.values().stream().anyMatch(Lane::hasBacklog)) {
      lanes.values().forEach(lane -> lane.reschedule(System.nanoTime()));
      List.copyOf(connections).forEach(Connection::pump);
    }
  }

  private Future<Void> refuseNow() {
    refusing = true;
    List.copyOf(connections).forEach(Connection::reset);
    connections.clear();
    freeBandwidth();
    return updateListener();
  }

  /** Opens or closes the listener as needed. The future completes when that has taken effect. */
  private Future<Void> updateListener() {
    boolean wanted = !refusing && !targetDown;
    if (wanted && listener == null) {
      ChannelFuture bound = bind();
      listener = bound.channel();
      bound.addListener(
          done -> {
            if (!done.isSuccess()) {
              listener = null;
            }
          });
      return bound;
    }
    if (!wanted && listener != null) {
      Future<Void> closing = listener.close();
      listener = null;
      return closing;
    }
    return transport.loop().newSucceededFuture(null);
  }

  private ChannelFuture bind() {
    return new ServerBootstrap()
        .group(transport.loop(), transport.loop())
        .channel(transport.serverChannel())
        .childOption(ChannelOption.AUTO_READ, false)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childHandler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                accept(channel);
              }
            })
        .bind(new InetSocketAddress(listen.host(), listen.port()));
  }

  private void awaitBound(Future<Void> done) {
    if (!done.awaitUninterruptibly(CALL_WAIT_SECONDS, TimeUnit.SECONDS) || !done.isSuccess()) {
      throw new IllegalStateException(
          "link " + name + " at " + listen + ": " + String.valueOf(done.cause()), done.cause());
    }
  }

  private void accept(Channel near) {
    if (refusing) {
      Flow.reset(near);
      return;
    }
    Connection connection = new Connection(this, near);
    connections.add(connection);
    accepted++;
    startOrPump(connection);
  }

  private void startOrPump(Connection connection) {
    if (lanes.values().stream().anyMatch(Lane::silent) && !connection.dialed()) {
      return;
    }
    if (connection.dialed()) {
      connection.pump();
    } else {
      dial(connection);
    }
  }

  private void dial(Connection connection) {
    new Bootstrap()
        .group(transport.loop())
        .channel(transport.channel())
        .option(ChannelOption.AUTO_READ, false)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_WAIT_MS)
        .handler(new ChannelInboundHandlerAdapter())
        .connect(new InetSocketAddress(target.host(), target.port()))
        .addListener(
            (ChannelFuture dialed) -> {
              if (!dialed.isSuccess() || !connections.contains(connection)) {
                dialed.channel().close();
                connection.reset();
                forget(connection);
              } else {
                connection.dialed(dialed.channel(), transport);
              }
            });
  }

  Lane lane(Direction direction) {
    Lane lane = lanes.get(direction);
    if (lane == null) {
      throw new IllegalStateException("no lane " + direction);
    }
    return lane;
  }

  private <T extends @Nullable Object> T call(Callable<T> action) {
    try {
      return transport.loop().submit(action).get(CALL_WAIT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "link " + name + ": " + String.valueOf(e.getCause()), e.getCause());
    } catch (TimeoutException e) {
      throw new IllegalStateException("link " + name + ": its event loop is stuck", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("link " + name + ": interrupted", e);
    }
  }
}
