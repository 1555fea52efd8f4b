package io.rvi.raft.link;

import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.StringValue;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFuture;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.util.IOUtils;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing connection. It connects on its first request and never reconnects. Requests are sent
 * in call order. Each request completes exactly once: with its reply, with a timeout, or when the
 * connection ends. A timeout is extended while the peer reports progress or a reply is arriving, so
 * that a slow link or a peer that waits for memory does not make the caller send everything again.
 *
 * <p>Any thread may send requests and close the connection. All state is confined to the network
 * thread, which also runs all callbacks.
 */
public final class Connection {
  /**
   * The maximum number of pending requests. Senders limit their own requests, so this limit only
   * catches a sender that fails to do so.
   */
  private static final int PENDING_MAX = 65_536;

  /**
   * The connect timeout. It is short because a fresh attempt avoids the growing retransmission
   * backoff of the old one. It is still long enough for one retransmission on a slow link.
   */
  private static final Duration CONNECT_MAX = Duration.ofSeconds(4);

  /** How many times its timeout a request may take while the connection makes progress. */
  private static final int TIMEOUTS_MAX = 16;

  private static final int CHECKS_PER_SILENCE = 4;

  /** Receives either the reply to a request or its failure. Must not block. */
  public interface Callback {
    /**
     * Reports the outcome of a request. The class of a reply always matches the kind of the
     * request.
     */
    void ended(@Nullable MessageLite reply, @Nullable IOException failure);
  }

  /** Is notified when the state of the connection changes. Must not block. */
  public interface Listener {
    /** Called when the connection {@link #hasRoom has room} again. */
    default void drained() {}

    /** Called when the connection has ended, just before all its requests fail. */
    default void ended(Connection connection, IOException cause) {}
  }

  private record Call(
      Frame.Kind kind, Callback callback, long sentNanos, @Nullable Future<?> timeout) {}

  private final NetworkThread network;
  private final Endpoint endpoint;
  private final int bodyBytesMax;
  private final Listener listener;
  private final Map<Long, Call> pending = new LinkedHashMap<>();

  /**
   * The requests that wait for the connection to open, or for the end of the current event loop
   * iteration.
   */
  private final Queue<Frame> unsent = new ArrayDeque<>();

  private long unsentBytes;
  private long nextId;
  private @Nullable FrameDecoder decoder;
  private long readNanos;
  private OptionalLong progressNanos = OptionalLong.empty();
  private long roundTripNanos;

  /** Whether a request has timed out since bytes last arrived. */
  private boolean timedOut;

  /** The interval between checks for silence, or 0 if the connection may be silent. */
  private long checkNanos;

  private boolean checkPlanned;
  private long receivedAtCheck;

  /** Silence is counted in checks, so that a pause of this process counts as only one. */
  private int silentChecks;

  private long pingedNanos;

  private boolean dialled;
  private @Nullable Channel channel;
  private boolean connected;
  private boolean flushQueued;
  private @Nullable IOException end;

  /** Creates a connection, which does not connect until its first request. */
  public Connection(NetworkThread network, Endpoint endpoint, int bodyBytesMax, Listener listener) {
    this.network = network;
    this.endpoint = endpoint;
    this.bodyBytesMax = bodyBytesMax;
    this.listener = listener;
  }

  /**
   * Makes the connection end once nothing has arrived for this long while a request is pending, or
   * up to a quarter later. A slow link or node is not silent, because a node reports its progress
   * and answers the ping that is sent halfway. Call this method before the first request.
   */
  void endWhenSilentFor(Duration silenceMax) {
    checkNanos = silenceMax.toNanos() / CHECKS_PER_SILENCE;
  }

  /**
   * Sends a request. If the network thread has ended, the caller's thread reports the failure.
   *
   * @param timeout how long to wait for the reply, or null to wait for as long as the connection
   *     lasts
   */
  public void call(
      Frame.Kind kind, MessageLite request, @Nullable Duration timeout, Callback callback) {
    if (network.loop().inEventLoop()) {
      start(kind, request, timeout, callback);
    } else if (!network.submit(() -> start(kind, request, timeout, callback))) {
      callback.ended(null, closed());
    }
  }

  /** Sends a request and waits for its reply. Must not be called on the network thread. */
  public MessageLite await(Frame.Kind kind, MessageLite request, Duration timeout)
      throws IOException {
    CompletableFuture<MessageLite> result = new CompletableFuture<>();
    call(
        kind,
        request,
        timeout,
        (reply, failure) -> {
          if (reply != null) {
            result.complete(reply);
          } else {
            result.completeExceptionally(Objects.requireNonNull(failure));
          }
        });
    return IOUtils.getFromFuture(result, () -> kind + " to " + endpoint);
  }

  /** Whether the peer keeps up with what was sent. Must be called on the network thread. */
  public boolean hasRoom() {
    return unsentBytes < NetworkThread.UNSENT_BYTES.high()
        && (!connected || Objects.requireNonNull(channel).isWritable());
  }

  /** Whether the peer has left a request unanswered. Must be called on the network thread. */
  public boolean owesReply() {
    return timedOut || !pending.isEmpty();
  }

  /** The bytes that have arrived. Must be called on the network thread. */
  public long receivedBytes() {
    return decoder == null ? 0 : decoder.receivedBytes();
  }

  /**
   * How long the latest reply took, or 0 before the first. Must be called on the network thread.
   */
  public long roundTripNanos() {
    return roundTripNanos;
  }

  /** Fails every request in flight, without waiting. */
  public void close() {
    if (network.loop().inEventLoop()) {
      end(closed());
    } else {
      var unused = network.submit(() -> end(closed()));
    }
  }

  private IOException closed() {
    return new IOException("the connection to " + endpoint + " was closed");
  }

  private void start(
      Frame.Kind kind, MessageLite request, @Nullable Duration timeout, Callback callback) {
    if (end == null && network.loop().isShuttingDown()) {
      end(closed());
    }
    if (end != null || pending.size() >= PENDING_MAX) {
      callback.ended(
          null, end != null ? end : new IOException(endpoint + " has too many open requests"));
      return;
    }
    long id = nextId++;
    Future<?> limit = timeout == null ? null : checkAfter(timeout, id, timeout);
    pending.put(id, new Call(kind, callback, System.nanoTime(), limit));
    unsentBytes += request.getSerializedSize();
    unsent.add(new Frame(kind, id, request));
    planSilenceCheck();
    if (connected && !flushQueued) {
      flushQueued = network.submit(this::flush);
    } else if (!dialled) {
      dialled = true;
      network.opened(this);
      try {
        network.blocking().execute(this::resolve);
      } catch (OutOfMemoryError e) {
        end(new IOException("no thread to look up " + endpoint, e));
      }
    }
  }

  private void planSilenceCheck() {
    if (checkNanos > 0 && !checkPlanned && !pending.isEmpty()) {
      checkPlanned = true;
      var unused = network.loop().schedule(this::checkSilence, checkNanos, TimeUnit.NANOSECONDS);
    }
  }

  private void checkSilence() {
    boolean isSilent = connected && !pending.isEmpty() && receivedBytes() == receivedAtCheck;
    receivedAtCheck = receivedBytes();
    silentChecks = isSilent ? silentChecks + 1 : 0;
    if (silentChecks > CHECKS_PER_SILENCE / 2 && network.anyOpen(this::mayWaitBehind)) {
      silentChecks = CHECKS_PER_SILENCE / 2;
      progressNanos = OptionalLong.of(System.nanoTime());
    } else if (silentChecks > CHECKS_PER_SILENCE) {
      long silentMs = TimeUnit.NANOSECONDS.toMillis(CHECKS_PER_SILENCE * checkNanos);
      end(new TimeoutIOException(endpoint + " was silent for " + silentMs + " ms"));
    } else if (silentChecks == CHECKS_PER_SILENCE / 2) {
      pingedNanos = System.nanoTime();
      start(Frame.Kind.PING, Empty.getDefaultInstance(), null, (reply, failure) -> {});
    }
    checkPlanned = false;
    planSilenceCheck();
  }

  /**
   * Whether another connection to the same node is making progress on a request that is older than
   * this one's ping. On a slow link, the ping waits behind that request. Younger requests explain
   * no silence, so a busy connection does not hide a dead one.
   */
  private boolean mayWaitBehind(Connection other) {
    return other.endpoint.equals(endpoint)
        && other.receivedBytes() > 0
        && System.nanoTime() - other.readNanos < CHECKS_PER_SILENCE / 2 * checkNanos
        && !other.pending.isEmpty()
        && other.pending.values().iterator().next().sentNanos() - pingedNanos < 0;
  }

  private Future<?> checkAfter(Duration wait, long id, Duration timeout) {
    return network
        .loop()
        .schedule(() -> checkOverdue(id, timeout), wait.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void checkOverdue(long id, Duration timeout) {
    Call call = pending.get(id);
    if (call == null) {
      return;
    }
    long now = System.nanoTime();
    long waitedNanos = now - call.sentNanos();
    long recentNanos = timeout.toNanos() / 2;
    boolean isReported = progressNanos.isPresent() && now - progressNanos.getAsLong() < recentNanos;
    boolean isArriving = decoder != null && decoder.isInFrame() && now - readNanos < recentNanos;
    if ((isReported || isArriving) && waitedNanos / TIMEOUTS_MAX < timeout.toNanos()) {
      Future<?> next = checkAfter(timeout.dividedBy(4), id, timeout);
      pending.put(id, new Call(call.kind(), call.callback(), call.sentNanos(), next));
    } else {
      timedOut = true;
      long waitedMs = TimeUnit.NANOSECONDS.toMillis(waitedNanos);
      fail(id, new TimeoutIOException(endpoint + " did not respond in " + waitedMs + " ms"));
    }
  }

  /** Sends all requests of one event loop iteration in a single system call. */
  private void flush() {
    flushQueued = false;
    boolean wasFull = unsentBytes >= NetworkThread.UNSENT_BYTES.high();
    unsentBytes = 0;
    Channel open = Objects.requireNonNull(channel);
    for (Frame frame = unsent.poll(); frame != null; frame = unsent.poll()) {
      try {
        if (pending.containsKey(frame.id())) { // Skip requests that have already timed out.
          var unused = open.write(frame.encode(open.alloc(), bodyBytesMax), open.voidPromise());
        }
      } catch (IOException tooLarge) {
        fail(frame.id(), tooLarge);
      } catch (OutOfMemoryError e) {
        end(new IOException("no memory for a message to " + endpoint, e));
      }
    }
    open.flush();
    if (wasFull && hasRoom()) {
      listener.drained();
    }
  }

  /** Resolves the host name. Runs on the thread pool, because a lookup can block. */
  private void resolve() {
    try {
      Iterator<InetAddress> addresses =
          List.of(InetAddress.getAllByName(endpoint.host())).iterator();
      var unused = network.submit(() -> dial(addresses));
    } catch (UnknownHostException e) {
      var unused = network.submit(() -> end(new IOException("unknown host " + endpoint.host(), e)));
    }
  }

  private void dial(Iterator<InetAddress> addresses) {
    if (end != null) {
      return;
    }
    InetSocketAddress address = new InetSocketAddress(addresses.next(), endpoint.port());
    ChannelFuture dial = network.connect(address, CONNECT_MAX, bodyBytesMax, new Replies());
    channel = dial.channel();
    // If no file descriptor is free, Netty calls the listener on another thread, so the listener
    // hands its work to the network thread.
    var unused = dial.addListener(done -> network.submit(() -> dialEnded(done.cause(), addresses)));
  }

  private void dialEnded(@Nullable Throwable failure, Iterator<InetAddress> addresses) {
    if (failure == null && end == null) {
      connected = true;
      decoder = Objects.requireNonNull(channel).pipeline().get(FrameDecoder.class);
      flush();
    } else if (failure != null && addresses.hasNext()) {
      dial(addresses);
    } else if (failure != null) {
      end(new IOException("can't connect to " + endpoint + ": " + failure.getMessage(), failure));
    }
  }

  private @Nullable Call remove(long id) {
    Call call = pending.remove(id);
    if (call != null && call.timeout() != null) {
      call.timeout().cancel(false);
    }
    return call;
  }

  private void fail(long id, IOException cause) {
    Call call = remove(id);
    if (call != null) {
      call.callback().ended(null, cause);
    }
  }

  private void end(IOException cause) {
    if (end != null) {
      return;
    }
    end = cause;
    network.ended(this);
    unsent.clear();
    if (channel != null && channel.isRegistered()) {
      var unused = channel.close();
    }
    listener.ended(this, cause);
    List.copyOf(pending.keySet()).forEach(id -> fail(id, cause));
  }

  /** The inbound side of the channel. */
  private final class Replies extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      Frame frame = (Frame) message;
      Call call = pending.get(frame.id());
      if (frame.id() == Frame.PROGRESS.id()) {
        progressNanos = OptionalLong.of(System.nanoTime());
      }
      if (call == null) {
        return; // The frame is a progress report, or its request has timed out.
      }
      roundTripNanos = System.nanoTime() - call.sentNanos();
      if (frame.body() instanceof StringValue cause) {
        fail(frame.id(), new IOException(endpoint + " failed: " + cause.getValue()));
      } else if (frame.kind() == call.kind().reply()) {
        var unused = remove(frame.id());
        call.callback().ended(frame.body(), null);
      } else {
        end(new IOException(endpoint + " answered " + call.kind() + " with " + frame.kind()));
      }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      readNanos = System.nanoTime();
      timedOut = false;
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      if (context.channel().isWritable()) {
        // Defer the callback, because Netty can report this change from within a write.
        var unused = network.submit(listener::drained);
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      end(new IOException(endpoint + " closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      end(new IOException("the connection to " + endpoint + " failed: " + cause, cause));
    }
  }
}
