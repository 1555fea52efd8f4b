package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty handler of one connection. It decodes frames, performs the handshake and closes the
 * connection. It passes incoming requests to the node, and incoming replies to the {@link
 * Connection}. Its states are {@code AWAITING_GREETING -> OPEN -> CLOSED}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close ends in channelInactive.
final class ConnectionHandler extends ChannelInboundHandlerAdapter implements FrameReader.Sink {
  private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandler.class);
  private static final long NONE = -1;

  private final Greeting greeting;
  private final int frameBytesMax;
  private final RequestHandler requests;
  private final InboundFrames inbound;
  private final OutboundRecords outbound;
  private @Nullable FrameReader reader;
  private @Nullable ChannelHandlerContext context;
  private @Nullable ScheduledFuture<?> stallCheck;

  /** The established connection, or null until the handshake completes. It is set only once. */
  private @Nullable Connection connection;

  private boolean ended;

  private long bytesRead;

  /**
   * When the peer was last told that its frame is still arriving, or when a read last began at a
   * frame boundary, whichever is later.
   */
  private long progressNanos;

  // The number of bytes read, and the sequence number of the incomplete frame, at the last stall
  // check.
  private long bytesReadBefore;
  private long unfinishedBefore = NONE;

  /**
   * The number of consecutive stall checks that found the same incomplete frame as the check
   * before.
   */
  private int stalls;

  ConnectionHandler(
      Greeting greeting,
      int frameBytesMax,
      RequestHandler requests,
      InboundFrames inbound,
      OutboundRecords outbound) {
    this.inbound = inbound;
    this.outbound = outbound;
    this.greeting = greeting;
    this.frameBytesMax = frameBytesMax;
    this.requests = requests;
  }

  /** One side of the handshake. The connecting and listening sides each implement it. */
  interface Greeting {
    /** The message to send first, or null to wait for the peer's message. */
    @Nullable Message first();

    /**
     * Validates the peer's handshake message.
     *
     * @param reply sends a response to the peer
     * @return the peer's identity
     * @throws WireFormatException if the peer is rejected; the message gives the reason
     */
    Peer validate(Frame frame, Reply reply) throws WireFormatException;

    /** Called when the handshake has completed. */
    default void opened(Connection connection) {}

    /** Called when the connection has closed or could not be established. */
    default void ended(String reason) {}
  }

  /** Sends the response to a handshake message. */
  interface Reply {
    void send(Message message);
  }

  /** The peer's node id and name. */
  record Peer(int node, String name) {}

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    context = ctx;
    reader = new FrameReader(ctx.alloc(), this, inbound);
    Message first = greeting.first();
    if (first != null) {
      send(0, first);
    }
    stallCheck =
        ctx.executor()
            .scheduleWithFixedDelay(
                this::endStalled,
                ConnectionLimits.STALL_NANOS_MAX,
                ConnectionLimits.STALL_NANOS_MAX,
                TimeUnit.NANOSECONDS);
  }

  @Override
  public void channelRead(ChannelHandlerContext ctx, Object message) {
    ByteBuf in = (ByteBuf) message;
    bytesRead += in.readableBytes();
    try {
      if (reader != null && !ended) {
        read(reader, in);
      }
    } catch (WireFormatException e) {
      end("it sent " + e.getMessage(), true);
    } finally {
      in.release();
    }
  }

  private void read(FrameReader frames, ByteBuf in) throws WireFormatException {
    long nowNanos = System.nanoTime();
    if (frames.unfinished() == 0) {
      progressNanos = nowNanos;
    }
    if (connection != null) {
      connection.read(nowNanos);
    }
    frames.read(in);
    boolean due = nowNanos - progressNanos >= ConnectionLimits.PROGRESS_NANOS;
    if (due && connection != null && frames.unfinished() > 0) {
      progressNanos = nowNanos;
      connection.reportProgress();
    }
  }

  @Override
  public boolean open() {
    return !ended && (connection == null || connection.isOpen());
  }

  @Override
  public void accept(Frame frame) throws WireFormatException {
    if (connection == null) {
      greet(frame);
    } else if (frame.type() == MessageType.PING) {
      send(frame.correlation(), new SessionMessage.Done());
    } else if (frame.type().isReply()) {
      connection.replied(frame);
    } else if (frame.type() == MessageType.HELLO) {
      throw new WireFormatException("a second Hello");
    } else {
      if (frame.type().isRequest()) {
        connection.requestReceived();
      }
      requests.requested(connection, frame.correlation(), frame.message(), frame.payload());
    }
  }

  private void greet(Frame frame) throws WireFormatException {
    ChannelHandlerContext ctx = opened(context);
    Peer peer = greeting.validate(frame, message -> send(frame.correlation(), message));
    String name = peer.name() + " at " + ctx.channel().remoteAddress();
    connection = new Connection(ctx.channel(), peer.node(), name, outbound);
    opened(reader).greeted(frameBytesMax, peer.node() == 0);
    greeting.opened(connection);
  }

  private void send(int correlation, Message message) {
    ChannelHandlerContext ctx = opened(context);
    ctx.writeAndFlush(Frame.encode(ctx.alloc(), correlation, message, null), ctx.voidPromise());
  }

  private static <T> T opened(@Nullable T value) {
    if (value == null) {
      throw new IllegalStateException("used before the channel was active");
    }
    return value;
  }

  /**
   * Closes the connection if the peer has stalled during the handshake, has stalled in the middle
   * of a frame, or has stopped reading. Such a peer ties up memory that other connections need. A
   * frame may take several check intervals as long as its bytes keep arriving, but a client's frame
   * is limited to about {@code FRAME_STALLS_MAX} intervals. The handshake gets no such extra time,
   * because its messages are small.
   */
  private void endStalled() {
    boolean greets = connection == null;
    long unfinished = greets || reader == null ? 0 : reader.unfinished();
    boolean incomplete = greets || unfinished > 0;
    stalls = incomplete && unfinished == unfinishedBefore ? stalls + 1 : 0;
    boolean stopped = stalls > 0 && (greets || bytesRead == bytesReadBefore);
    boolean ofClient = connection == null || connection.peer() == 0;
    if (stopped || (ofClient && stalls >= ConnectionLimits.FRAME_STALLS_MAX)) {
      end("the peer did not complete a handshake or frame in time", true);
    }
    bytesReadBefore = bytesRead;
    unfinishedBefore = incomplete ? unfinished : NONE;
    if (connection != null && connection.isStuck()) {
      end("the peer is not reading its responses", true);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext ctx) {
    end(
        connection == null
            ? "the connection was closed in the handshake; check that all nodes and clients have the same release"
            : "the connection was closed",
        false);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
    if (cause instanceof IOException) {
      end("the connection broke: " + cause.getMessage(), false);
    } else {
      LOG.error("closing the connection with {} after an internal error", peerName(), cause);
      end("internal error", false);
    }
  }

  private String peerName() {
    return connection != null
        ? connection.peerName()
        : context == null ? "nobody" : String.valueOf(context.channel().remoteAddress());
  }

  private void end(String reason, boolean warn) {
    if (ended) {
      return;
    }
    ended = true;
    if (warn) {
      LOG.warn("closing the connection with {}: {}", peerName(), reason);
    }
    if (stallCheck != null) {
      stallCheck.cancel(false);
    }
    if (reader != null) {
      reader.close();
    }
    if (context != null) {
      context.close();
    }
    if (connection != null) {
      connection.closed(reason + " (" + connection.peerName() + ")");
      requests.closed(connection);
    }
    greeting.ended(reason);
  }
}
