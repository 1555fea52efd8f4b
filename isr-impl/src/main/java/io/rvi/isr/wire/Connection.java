package io.rvi.isr.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.EventLoop;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One end of a TCP connection after {@code Hello} and {@code Welcome}. Used on its event loop
 * alone.
 *
 * <p>What is written in one turn of the event loop leaves the process in one system call at the end
 * of that turn: nothing waits longer than the turn, and nothing is flushed twice.
 *
 * <p>Promises: each request ends with exactly one call of its handler; requests leave in the order
 * of the calls. Does not promise that a request arrives, nor that replies come in order.
 *
 * <p>A request does not time out while its reply may be arriving, or queued behind other replies on
 * a slow link. After its timeout, the request is lost once the peer has been silent for that same
 * time, or once a ping shows that the peer had not sent the reply.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close ends in channelInactive.
public final class Connection {
  private static final long NOTHING_WAITED = Long.MIN_VALUE;

  /** The correlation id of messages that are not matched to a request. */
  private static final int UNMATCHED = 0;

  /** What Netty counts for a message that waits beside its bytes. */
  private static final int ENTRY_BYTES = 96;

  private final Channel channel;
  private final int peer;
  private final String peerName;
  private final OutboundRecords outbound;
  private final Runnable flush = this::flushNow;

  private final IntObjectHashMap<Pending> pending = new IntObjectHashMap<>();

  /**
   * The requests in the order they were sent; those answered are dropped when they reach the head.
   */
  private final ArrayDeque<Pending> overdueOrder = new ArrayDeque<>();

  /** When the peer was last heard, or first given a reason to speak; valid while requests wait. */
  private long heardNanos;

  /** When bytes last arrived, even if they did not complete a frame. */
  private long readNanos = System.nanoTime();

  /** Whether the peer has reported progress since {@link #isStuck} was last asked. */
  private boolean progressReported;

  private boolean pinging;
  private @Nullable ScheduledFuture<?> lifeCheck;
  private int correlationNext = 1;
  private boolean flushPlanned;
  private @Nullable ScheduledFuture<?> overdueCheck;
  private long overdueCheckNanos;
  private @Nullable String closedBecause;

  /** Requests of the peer that have no reply yet, 0 or more; volatile state of this connection. */
  private int owed;

  /** Bytes of records that the peer has not taken yet. */
  private long held;

  /** All that was ever sent, as Netty counts it, whether or not the peer has taken it. */
  private long sent;

  /** What it had taken when {@link #isStuck} was last asked. */
  private long takenBefore = NOTHING_WAITED;

  Connection(Channel channel, int peer, String peerName, OutboundRecords outbound) {
    this.channel = channel;
    this.outbound = outbound;
    this.peer = peer;
    this.peerName = peerName;
  }

  private static final class Pending {
    final int correlation;
    final long timeoutNanos;
    final long deadlineNanos;
    final ReplyHandler handler;

    /** Whether the request is a ping, or a ping has been sent to find out about it. */
    boolean probed;

    Pending(int correlation, long timeoutNanos, ReplyHandler handler, boolean ping) {
      this.correlation = correlation;
      this.timeoutNanos = timeoutNanos;
      this.deadlineNanos = System.nanoTime() + timeoutNanos;
      this.handler = handler;
      this.probed = ping;
    }
  }

  /** The peer's node id, 0 for a client. */
  public int peer() {
    return peer;
  }

  /** The peer's name and address, for log lines. */
  public String peerName() {
    return peerName;
  }

  /** The event loop that everything here happens on. */
  public EventLoop eventLoop() {
    return channel.eventLoop();
  }

  /** Whether messages can be sent. */
  public boolean isOpen() {
    return closedBecause == null;
  }

  /**
   * Sends a request.
   *
   * @param payload record batches beside it, or null; taken over
   * @param timeoutNanos how long to wait for a reply that is not arriving, above 0
   * @param handler learns the end; called at once when the connection is closed
   */
  public void request(
      Message message, @Nullable ByteBuf payload, long timeoutNanos, ReplyHandler handler) {
    if (closedBecause != null) {
      releaseIfAny(payload);
      handler.notSent(closedBecause);
      return;
    }
    if (pending.isEmpty()) {
      heardNanos = System.nanoTime();
    }
    int correlation = correlationNext++;
    Pending request =
        new Pending(correlation, timeoutNanos, handler, message instanceof SessionMessage.Ping);
    pending.put(correlation, request);
    overdueOrder.add(request);
    watch(request.deadlineNanos);
    write(correlation, message, payload);
  }

  /** Sends a message that has no reply. */
  public void tell(Message message) {
    if (closedBecause == null) {
      write(UNMATCHED, message, null);
    }
  }

  /** Answers a request. Does nothing when the connection is closed. */
  public void reply(int correlation, Message message) {
    reply(correlation, message, null);
  }

  /**
   * Answers a request with record batches. Does nothing when the connection is closed.
   *
   * @param payload record batches beside it, or null; taken over
   */
  public void reply(int correlation, Message message, @Nullable ByteBuf payload) {
    if (closedBecause != null) {
      releaseIfAny(payload);
      return;
    }
    owed--;
    if (!channel.config().isAutoRead() && owed <= ConnectionLimits.OWED_MAX / 2) {
      channel.config().setAutoRead(true);
    }
    write(correlation, message, payload);
  }

  /**
   * Whether a reply may carry so many bytes of records now; asked before memory is taken for them.
   * If not, {@link WireError#OVERLOADED} is the answer.
   */
  public boolean hasRoom(int bytes) {
    boolean fits = held == 0 || held + bytes <= ConnectionLimits.RECORD_BYTES_MAX;
    return fits && outbound.haveRoom(bytes, held, peer == 0);
  }

  /**
   * Answers a request with a failure.
   *
   * @param hint the node to ask instead, or 0
   * @param detail one line, possibly empty
   */
  public void refuse(int correlation, WireError error, int hint, String detail) {
    reply(correlation, new SessionMessage.Failure(error, hint, detail));
  }

  /**
   * Closes the connection: each pending request is lost at once, with this reason.
   *
   * @param reason one line
   */
  public void close(String reason) {
    if (closedBecause == null) {
      channel.close();
      closed(reason);
    }
  }

  private void write(int correlation, Message message, @Nullable ByteBuf payload) {
    boolean apart = Frame.travelsApart(payload);
    ByteBuf head = Frame.encode(channel.alloc(), correlation, message, payload);
    sent += ENTRY_BYTES + head.readableBytes();
    channel.write(head, channel.voidPromise());
    if (apart && payload != null) {
      int bytes = payload.readableBytes();
      held += bytes;
      sent += ENTRY_BYTES + bytes;
      outbound.add(bytes, peer == 0);
      channel.write(payload).addListener(written -> taken(bytes));
    }
    if (!flushPlanned) {
      flushPlanned = true;
      channel.eventLoop().execute(flush);
    }
  }

  private void taken(int bytes) {
    held -= bytes;
    outbound.add(-bytes, peer == 0);
  }

  private void flushNow() {
    flushPlanned = false;
    channel.flush();
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    if (waiting != null && waiting.totalPendingWriteBytes() > ConnectionLimits.OUTBOUND_BYTES_MAX) {
      close("the peer is not reading its responses");
    }
  }

  /**
   * Whether something waits for the peer and it has taken nothing since the last call. A socket
   * with a large buffer takes bytes in rare bursts on a slow link, so the peer's reports count too.
   */
  boolean isStuck() {
    ChannelOutboundBuffer waiting = channel.unsafe().outboundBuffer();
    long before = progressReported ? NOTHING_WAITED : takenBefore;
    progressReported = false;
    takenBefore =
        waiting == null || waiting.totalPendingWriteBytes() == 0
            ? NOTHING_WAITED
            : sent - waiting.totalPendingWriteBytes() + waiting.currentProgress();
    return before != NOTHING_WAITED && takenBefore != NOTHING_WAITED && takenBefore <= before;
  }

  private static void releaseIfAny(@Nullable ByteBuf payload) {
    if (payload != null) {
      payload.release();
    }
  }

  /** Counts a request of the peer, and stops reading from it while it has too many. */
  void owes() {
    owed++;
    if (owed >= ConnectionLimits.OWED_MAX) {
      channel.config().setAutoRead(false);
    }
  }

  /** Notes that bytes have arrived. */
  void read(long nowNanos) {
    readNanos = nowNanos;
    heardNanos = nowNanos;
  }

  /** Tells the peer that a frame is still arriving, which it cannot see from its own socket. */
  void reportProgress() {
    tell(new SessionMessage.Done());
  }

  /** Takes a reply of the peer. One that nobody waits for is late, or forged: it is dropped. */
  void replied(Frame frame) {
    progressReported |= frame.correlation() == UNMATCHED;
    Pending request = pending.remove(frame.correlation());
    while (!overdueOrder.isEmpty() && !pending.containsKey(overdueOrder.getFirst().correlation)) {
      overdueOrder.removeFirst();
    }
    if (request != null) {
      request.handler.replied(frame.message(), frame.payload());
    }
  }

  /** Ends all requests. */
  void closed(String reason) {
    if (closedBecause != null) {
      return;
    }
    closedBecause = reason;
    if (overdueCheck != null) {
      overdueCheck.cancel(false);
    }
    if (lifeCheck != null) {
      lifeCheck.cancel(false);
    }
    List<Pending> lost = new ArrayList<>(pending.size());
    for (Pending request : overdueOrder) {
      if (pending.remove(request.correlation) != null) {
        lost.add(request);
      }
    }
    overdueOrder.clear();
    lost.forEach(request -> request.handler.lost(reason));
  }

  /**
   * Closes the connection when requests wait and the peer says nothing for a while, not even to a
   * ping sent halfway: it is dead, paused or out of reach.
   *
   * @param silenceNanosMax how long it may be silent; noticed at most a quarter later
   */
  void watchLife(long silenceNanosMax) {
    long every = silenceNanosMax / 4;
    lifeCheck =
        channel
            .eventLoop()
            .scheduleWithFixedDelay(
                () -> checkLife(silenceNanosMax), every, every, TimeUnit.NANOSECONDS);
  }

  private void checkLife(long silenceNanosMax) {
    long silentNanos = System.nanoTime() - heardNanos;
    if (pending.isEmpty()) {
      return;
    }
    if (silentNanos > silenceNanosMax) {
      close(peerName + " was silent for " + TimeUnit.NANOSECONDS.toMillis(silentNanos) + " ms");
    } else if (silentNanos > silenceNanosMax / 2 && !pinging) {
      pinging = true;
      request(new SessionMessage.Ping(), null, silenceNanosMax, new PingEnd());
    }
  }

  /** The end of a ping; what matters of it is that something was heard. */
  private final class PingEnd implements ReplyHandler {
    @Override
    public void replied(Message reply, ByteBuf payload) {
      pinging = false;
    }

    @Override
    public void lost(String reason) {
      pinging = false;
    }
  }

  /**
   * Sees to it that a check runs at or before the deadline; one that is planned earlier will do.
   */
  private void watch(long deadlineNanos) {
    if (overdueCheck != null && overdueCheckNanos - deadlineNanos <= 0) {
      return;
    }
    if (overdueCheck != null) {
      overdueCheck.cancel(false);
    }
    overdueCheckNanos = deadlineNanos;
    long waitNanos = Math.max(1, deadlineNanos - System.nanoTime());
    overdueCheck = channel.eventLoop().schedule(this::loseOverdue, waitNanos, TimeUnit.NANOSECONDS);
  }

  private void loseOverdue() {
    overdueCheck = null;
    long nowNanos = System.nanoTime();
    List<Pending> silent = new ArrayList<>();
    List<Pending> unexplained = new ArrayList<>();
    long nextNanos = Long.MAX_VALUE;
    overdueOrder.removeIf(request -> !pending.containsKey(request.correlation));
    for (Pending request : overdueOrder) {
      long leftNanos = request.deadlineNanos - nowNanos;
      if (leftNanos <= 0) {
        leftNanos = readNanos + request.timeoutNanos - nowNanos;
        if (leftNanos > 0 && !request.probed) {
          request.probed = true;
          unexplained.add(request);
        }
      }
      if (leftNanos <= 0) {
        silent.add(request);
      } else {
        nextNanos = Math.min(nextNanos, leftNanos);
      }
    }
    if (nextNanos != Long.MAX_VALUE) {
      watch(nowNanos + nextNanos);
    }
    loseIfPending(silent);
    if (!unexplained.isEmpty()) {
      probe(unexplained);
    }
  }

  /** The ping's reply follows all that the peer has sent, so what is missing then was not sent. */
  private void probe(List<Pending> overdue) {
    long timeoutNanos = overdue.stream().mapToLong(one -> one.timeoutNanos).max().orElseThrow();
    request(
        new SessionMessage.Ping(),
        null,
        timeoutNanos,
        new ReplyHandler() {
          @Override
          public void replied(Message reply, ByteBuf payload) {
            loseIfPending(overdue);
          }

          @Override
          public void lost(String reason) {
            loseIfPending(overdue);
          }
        });
  }

  private void loseIfPending(List<Pending> overdue) {
    for (Pending request : overdue) {
      if (pending.remove(request.correlation) != null) {
        request.handler.lost("no reply from " + peerName + " in time");
      }
    }
  }
}
