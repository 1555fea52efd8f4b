package io.rvi.bench.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import java.util.ArrayDeque;

/**
 * Forwards one direction of one connection, from a source channel to a sink channel.
 *
 * <p>Order is preserved, because a burst (the bytes of one read) that is due still waits for the
 * previous burst. The source is not read while more than {@link #QUEUED_BYTES_MAX} bytes are queued
 * or the sink is unwritable. This bounds memory use, and makes TCP apply backpressure to the
 * sender.
 */
// Futures can be ignored: a failed write closes its channel, a close cannot fail, and timers are
// never canceled.
@SuppressWarnings("FutureReturnValueIgnored")
final class Flow {
  /**
   * The queue limit. It exceeds the bandwidth-delay product of any reasonable experiment on
   * loopback.
   */
  private static final long QUEUED_BYTES_MAX = 16 << 20;

  private final Transport transport;
  private final Lane lane;
  private final Channel source;
  private final Channel sink;
  private final ArrayDeque<Burst> queue = new ArrayDeque<>();
  private final HeldDelay delay = new HeldDelay();
  private long queuedBytes;
  private boolean timerSet;

  /** The deadline of the timer that counts. Timers that it has replaced do nothing. */
  private long timerDueNs;

  private boolean unflushed;

  Flow(Transport transport, Lane lane, Channel source, Channel sink) {
    this.transport = transport;
    this.lane = lane;
    this.source = source;
    this.sink = sink;
  }

  /** Forwards or queues bytes that were read from the source. */
  void accept(ByteBuf bytes) {
    if (queue.isEmpty() && !lane.silent() && lane.shape().isPlain()) {
      pass(bytes, false);
      return;
    }
    enqueue(bytes, Burst.BYTES);
  }

  /** Called when the source has no more bytes to read for now. */
  void acceptedAll() {
    flush();
    pump();
  }

  /**
   * Called when the source has closed. The sink is closed after it has received all bytes.
   *
   * @param reset whether the source closed with a reset
   */
  void end(boolean reset) {
    enqueue(Unpooled.EMPTY_BUFFER, reset ? Burst.RESET : Burst.END);
    pump();
  }

  private void enqueue(ByteBuf bytes, int kind) {
    queuedBytes += bytes.readableBytes();
    lane.held(bytes.readableBytes());
    queue.add(new Burst(bytes, lane.enter(bytes.readableBytes(), delay, System.nanoTime()), kind));
  }

  /** Forwards the bursts that are due, and sets a timer for the next one. */
  void pump() {
    long nowNs = System.nanoTime();
    while (!lane.silent() && !queue.isEmpty() && queue.peek().passage().dueNs() - nowNs <= 0) {
      release(queue.remove());
    }
    flush();
    if (!lane.silent() && !queue.isEmpty()) {
      wakeBy(queue.peek().passage().dueNs());
    }
    updateReading();
  }

  private void wakeBy(long dueNs) {
    if (!timerSet || dueNs - timerDueNs < 0) {
      timerSet = true;
      timerDueNs = dueNs;
      transport.runAt(dueNs, () -> onTimer(dueNs));
    }
  }

  private void onTimer(long dueNs) {
    if (dueNs == timerDueNs) {
      timerSet = false;
      pump();
    }
  }

  private void release(Burst burst) {
    int bytes = burst.bytes().readableBytes();
    queuedBytes -= bytes;
    lane.held(-bytes);
    if (burst.kind() == Burst.BYTES) {
      pass(burst.bytes(), true);
    } else {
      burst.bytes().release();
      if (burst.kind() == Burst.RESET) {
        reset(sink);
      } else {
        sink.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
      }
    }
  }

  private void pass(ByteBuf bytes, boolean delayed) {
    lane.passed(bytes.readableBytes(), delayed);
    // A failed write closes the sink, and the opposite flow then propagates the close.
    sink.write(bytes, sink.voidPromise());
    unflushed = true;
  }

  private void flush() {
    if (unflushed) {
      unflushed = false;
      sink.flush();
    }
  }

  /** Pauses or resumes reading from the source, according to the current state. */
  void updateReading() {
    boolean reading = !lane.silent() && queuedBytes < QUEUED_BYTES_MAX && sink.isWritable();
    if (source.isOpen() && source.config().isAutoRead() != reading) {
      source.config().setAutoRead(reading);
    }
  }

  /** Releases the queued buffers after the connection has closed. */
  void discard() {
    for (Burst burst : queue) {
      lane.held(-burst.bytes().readableBytes());
      burst.passage().drop();
      burst.bytes().release();
    }
    queue.clear();
    queuedBytes = 0;
  }

  /** Closes a channel so that the other side sees a reset. */
  static void reset(Channel channel) {
    if (channel.isOpen()) {
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
      channel.close();
    }
  }

  /** A chunk of bytes or an end-of-stream marker, and its schedule. */
  private record Burst(ByteBuf bytes, Lane.Passage passage, int kind) {
    static final int BYTES = 0;
    static final int END = 1;
    static final int RESET = 2;
  }
}
