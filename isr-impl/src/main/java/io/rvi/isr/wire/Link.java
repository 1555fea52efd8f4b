package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one node that connects on demand and reconnects after a failure: {@code DOWN ->
 * DIALLING -> UP -> DOWN ...}. It may be used only on its event loop.
 *
 * <p>After a failed connection attempt, the link backs off exponentially from {@link
 * #BACKOFF_NANOS_MIN} to {@link #BACKOFF_NANOS_MAX}. Requests made during the backoff fail
 * immediately, so that the caller can try another node.
 */
public final class Link {
  private static final long BACKOFF_NANOS_MIN = 10_000_000L;
  private static final long BACKOFF_NANOS_MAX = 500_000_000L;

  /** The most requests that may wait for a connection attempt. Further ones fail immediately. */
  private static final int WAITING_MAX = 1_024;

  private final Transport transport;
  private final LinkTarget target;
  private final EventLoop loop;
  private final RequestHandler requests;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  private @Nullable Connection connection;
  private @Nullable DialGreeting dialling;
  private boolean closed;
  private long dialAgainNanos;
  private long backoffNanos = BACKOFF_NANOS_MIN;
  private String lastFailure = "not connected yet";
  private @Nullable ScheduledFuture<?> greetingTimeout;

  Link(Transport transport, LinkTarget target, EventLoop loop, RequestHandler requests) {
    this.transport = transport;
    this.target = target;
    this.loop = loop;
    this.requests = requests;
    this.dialAgainNanos = System.nanoTime();
  }

  private record Waiting(
      Message message, @Nullable ByteBuf payload, long timeoutNanos, ReplyHandler handler) {}

  /** The node at the other end. */
  public int node() {
    return target.node();
  }

  /** The open connection, or null if there is none. */
  public @Nullable Connection connection() {
    Connection current = connection;
    return current != null && current.isOpen() ? current : null;
  }

  /**
   * Sends a request, connecting first if necessary.
   *
   * @param payload record batches, or null; the link takes ownership of the buffer
   * @param timeoutNanos how long to wait for the reply once the request is sent; above 0
   * @param handler receives the outcome, immediately if the request can be neither sent nor queued
   */
  public void request(
      Message message, @Nullable ByteBuf payload, long timeoutNanos, ReplyHandler handler) {
    Connection current = connection();
    if (current != null) {
      current.request(message, payload, timeoutNanos, handler);
      return;
    }
    dial();
    if (dialling != null && waiting.size() < WAITING_MAX) {
      waiting.add(new Waiting(message, payload, timeoutNanos, handler));
      return;
    }
    if (payload != null) {
      payload.release();
    }
    handler.notSent(lastFailure);
  }

  /** Starts connecting, unless the link is connected, connecting, backing off or closed. */
  public void dial() {
    boolean early = System.nanoTime() - dialAgainNanos < 0;
    if (closed || dialling != null || connection() != null || early) {
      return;
    }
    DialGreeting greeting = new DialGreeting();
    dialling = greeting;
    greetingTimeout =
        loop.schedule(
            () -> greeting.giveUp("no response within the connect timeout"),
            target.connectNanosMax(),
            TimeUnit.NANOSECONDS);
    greeting.channel = transport.dial(target, loop, requests, greeting);
  }

  /**
   * Closes the current connection, if any, and fails its requests in flight with a one-line reason.
   * The next request reconnects.
   */
  public void drop(String reason) {
    if (connection != null) {
      connection.close(reason);
      connection = null;
    }
  }

  /** Permanently closes the link with a one-line reason, and aborts any connection attempt. */
  public void close(String reason) {
    closed = true;
    drop(reason);
    failWaiting(reason);
    if (dialling != null) {
      dialling.giveUp(reason);
    }
  }

  private void failWaiting(String reason) {
    lastFailure = reason;
    while (!waiting.isEmpty()) {
      Waiting request = waiting.removeFirst();
      if (request.payload() != null) {
        request.payload().release();
      }
      request.handler().notSent(reason);
    }
  }

  /** The connecting side of the handshake. Each connection attempt has its own instance. */
  private final class DialGreeting implements ConnectionHandler.Greeting {
    private boolean over;
    private @Nullable Channel channel;
    private @Nullable Connection mine;

    @Override
    public Message first() {
      return new SessionMessage.Hello(target.cluster(), target.self(), target.selfName());
    }

    @Override
    public ConnectionHandler.Peer validate(Frame frame, ConnectionHandler.Reply reply)
        throws WireFormatException {
      if (frame.message() instanceof SessionMessage.Failure failure) {
        throw new WireFormatException("a refusal: " + failure.detail());
      }
      if (!(frame.message() instanceof SessionMessage.Welcome welcome)) {
        throw new WireFormatException("a " + frame.type() + " before its Welcome");
      }
      if (welcome.node() != target.node()) {
        throw new WireFormatException(
            "the Welcome of node "
                + welcome.node()
                + ", where node "
                + target.node()
                + " was expected; check the addresses");
      }
      return new ConnectionHandler.Peer(welcome.node(), "node " + welcome.node());
    }

    @Override
    public void opened(Connection opened) {
      mine = opened;
      if (over || closed) {
        opened.close("dialled too late");
        return;
      }
      finishDial();
      backoffNanos = BACKOFF_NANOS_MIN;
      connection = opened;
      opened.startLivenessCheck(target.silenceNanosMax());
      while (!waiting.isEmpty() && opened.isOpen()) {
        Waiting request = waiting.removeFirst();
        opened.request(
            request.message(), request.payload(), request.timeoutNanos(), request.handler());
      }
    }

    @Override
    public void ended(String reason) {
      if (over && mine == null) {
        return;
      }
      if (mine != null) {
        lastFailure = reason;
        connection = connection == mine ? null : connection;
        return;
      }
      finishDial();
      dialAgainNanos = System.nanoTime() + backoffNanos;
      backoffNanos = Math.min(BACKOFF_NANOS_MAX, backoffNanos * 2);
      failWaiting("node " + target.node() + " at " + target.endpoint() + ": " + reason);
    }

    /** Aborts the connection attempt and closes its socket. */
    @SuppressWarnings("FutureReturnValueIgnored") // Nothing waits for the close.
    private void giveUp(String reason) {
      ended(reason);
      if (channel != null && channel.isOpen()) {
        channel.close();
      }
    }

    private void finishDial() {
      over = true;
      dialling = null;
      if (greetingTimeout != null) {
        greetingTimeout.cancel(false);
      }
    }
  }
}
