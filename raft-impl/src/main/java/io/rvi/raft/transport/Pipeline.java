package io.rvi.raft.transport;

import java.util.function.IntToLongFunction;

/**
 * What a leader knows of the messages in flight to one follower, and what it may send next. Not
 * thread-safe.
 *
 * <p>While it is <i>streaming</i>, the leader sends entries without waiting for replies, up to the
 * window. A refusal or a failure ends that. The leader then waits until no entries are in flight,
 * and <i>probes</i> with heartbeats until the follower confirms the entry before the next index. So
 * no entries are wasted on a follower that is down or has diverged.
 *
 * <p>No timer resends anything: a connection delivers in order or fails, and the follower answers
 * every request. Each refusal or failure begins a new <i>generation</i>. A reply to a message of an
 * older generation still acknowledges entries. A refusal of such a message is ignored, because its
 * cause has already been handled.
 */
final class Pipeline {
  /**
   * The limit on unanswered heartbeats. It bounds the backlog of a paused follower, and still
   * covers a round trip of several seconds.
   */
  private static final int HEARTBEATS_IN_FLIGHT_MAX = 32;

  /**
   * A message in flight.
   *
   * @param firstIndex the follower's next index when the message was built
   * @param entries the number of entries in the message; 0 for a heartbeat
   * @param verifies whether it asks the follower to confirm the entry before {@code firstIndex}
   */
  record Sent(long generation, long firstIndex, int entries, boolean verifies) {}

  private final int window;
  private final IntToLongFunction backoffNanos;
  private long generation;
  private boolean streaming;

  /**
   * Whether a probe is in flight: a verifying heartbeat of this generation, sent while not
   * streaming.
   */
  private boolean probing;

  /**
   * The number of in-flight messages that contain entries, across all generations. Invariant:
   * {@code 0 <= batchesInFlight <= window}.
   */
  private int batchesInFlight;

  private int heartbeatsInFlight;

  /**
   * The number of backoffs since the follower last accepted entries. A backoff follows a failure,
   * or a refusal that does not move the next index.
   */
  private int failures;

  private long retryAtNanos;

  /**
   * Creates a pipeline with nothing in flight.
   *
   * @param streaming whether to assume that the follower has all entries before its next index
   * @param backoffNanos the pause after a given number of failures
   */
  Pipeline(int window, boolean streaming, IntToLongFunction backoffNanos, long nowNanos) {
    this.window = window;
    this.streaming = streaming;
    this.backoffNanos = backoffNanos;
    this.retryAtNanos = nowNanos;
  }

  boolean maySendEntries() {
    return streaming && batchesInFlight < window;
  }

  boolean maySendHeartbeat() {
    return heartbeatsInFlight < HEARTBEATS_IN_FLIGHT_MAX;
  }

  boolean isStreaming() {
    return streaming;
  }

  boolean isIdle() {
    return streaming && batchesInFlight == 0;
  }

  boolean needsProbe(long nowNanos) {
    return !streaming && !probing && batchesInFlight == 0 && nowNanos - retryAtNanos >= 0;
  }

  long generation() {
    return generation;
  }

  /**
   * Whether a message with this many entries verifies the follower's log. A heartbeat can overtake
   * entries, so it verifies nothing while any entries are in flight.
   */
  boolean verifies(int entries) {
    return entries > 0 || batchesInFlight == 0;
  }

  Sent send(long firstIndex, int entries) {
    boolean verifies = verifies(entries);
    if (entries > 0) {
      batchesInFlight++;
    } else {
      heartbeatsInFlight++;
      probing |= verifies && !streaming;
    }
    return new Sent(generation, firstIndex, entries, verifies);
  }

  /**
   * Records that a snapshot is being sent, and stops streaming. The snapshot counts as a batch, so
   * that no probe is sent before its reply arrives. The caller passes that reply to {@link
   * #refused} if it moves the next index, and otherwise to {@link #failed}.
   */
  Sent sendSnapshot(long firstIndex, long nowNanos) {
    restart(nowNanos);
    return send(firstIndex, 1);
  }

  void accepted(Sent sent, long nowNanos) {
    if (end(sent)) {
      streaming |= nowNanos - retryAtNanos >= 0;
      failures = sent.entries() > 0 ? 0 : failures;
    }
  }

  /**
   * Records that the follower refused a message because its log does not match. Returns whether the
   * leader should continue at {@code nextIndex}.
   */
  boolean refused(Sent sent, long nextIndex, long nowNanos) {
    if (!end(sent)) {
      return false;
    }
    if (nextIndex == sent.firstIndex()) {
      backOff(nowNanos);
    } else {
      restart(nowNanos);
    }
    return true;
  }

  /**
   * Records that a message got no reply. Returns whether the leader should continue at the
   * message's first index.
   */
  boolean failed(Sent sent, long nowNanos) {
    // The failure of a heartbeat says nothing about the entries that were sent after it.
    if (!end(sent) || (streaming && sent.entries() == 0)) {
      return false;
    }
    backOff(nowNanos);
    return true;
  }

  /** Stops streaming, and delays the next probe. */
  void backOff(long nowNanos) {
    failures = Math.max(failures, failures + 1); // Saturates instead of overflowing.
    restart(nowNanos + backoffNanos.applyAsLong(failures));
  }

  private void restart(long atNanos) {
    generation++;
    streaming = false;
    probing = false;
    retryAtNanos = atNanos;
  }

  /**
   * Marks a message as no longer in flight. Returns whether it is a verifying message of the
   * current generation.
   */
  private boolean end(Sent sent) {
    if (sent.entries() > 0) {
      batchesInFlight--;
    } else {
      heartbeatsInFlight--;
    }
    boolean current = sent.generation() == generation && sent.verifies();
    probing &= !current;
    return current;
  }
}
