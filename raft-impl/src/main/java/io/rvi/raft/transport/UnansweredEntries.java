package io.rvi.raft.transport;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The messages with entries that a leader has put on its current stream to one follower, and that
 * the follower has not answered.
 *
 * <p>Ratis forgets such a message after its request timeout, and resends entries whenever the
 * follower reports that it lacks them. On a slow link they are merely still on their way, and the
 * copies then take half of the link or more. A stream delivers in order or fails, so entries that
 * are on it need no copy.
 *
 * <p>A replica that closes during an append never answers it. The next heartbeat then fails the
 * stream, unless the replica has reopened already, so the trust in a stream has a limit. It doubles
 * each time it is reached, until it covers the largest message on the slowest link. Times are
 * monotonic. Thread-safe.
 */
final class UnansweredEntries {
  static final Duration FIRST_WAIT = Duration.ofSeconds(30);
  static final Duration WAIT_MAX = Duration.ofMinutes(10);

  private record Message(long callId, long firstIndex, long lastIndex) {}

  /** In the order of sending. Bounded by the stream's flow control. */
  private final Deque<Message> messages = new ArrayDeque<>();

  private long waitNanos = FIRST_WAIT.toNanos();

  /** When the oldest message became the oldest. */
  private long waitingSinceNanos;

  /** The stream has failed, and its messages may be lost. */
  synchronized void clear() {
    messages.clear();
    waitNanos = FIRST_WAIT.toNanos();
  }

  synchronized void sent(long callId, long firstIndex, long lastIndex, long nowNanos) {
    if (messages.isEmpty()) {
      waitingSinceNanos = nowNanos;
    }
    messages.add(new Message(callId, firstIndex, lastIndex));
  }

  /** The follower has accepted or refused a message, and so all earlier ones. */
  synchronized void answered(long callId, long nowNanos) {
    while (!messages.isEmpty() && messages.element().callId() <= callId) {
      removeOldest(nowNanos);
    }
  }

  /** A heartbeat's reply has acknowledged the entries up to {@code matchIndex}. */
  synchronized void acknowledged(long matchIndex, long nowNanos) {
    while (!messages.isEmpty() && messages.element().lastIndex() <= matchIndex) {
      removeOldest(nowNanos);
    }
  }

  private void removeOldest(long nowNanos) {
    messages.remove();
    waitingSinceNanos = nowNanos;
  }

  /** The next index of a follower that is at {@code index}, once it has what is on the stream. */
  synchronized long skip(long index, long nowNanos) {
    if (!messages.isEmpty() && nowNanos - waitingSinceNanos > waitNanos) {
      messages.clear();
      waitNanos = Math.min(2 * waitNanos, WAIT_MAX.toNanos());
    }
    long next = index;
    for (Message message : messages) {
      if (message.firstIndex() == next) {
        next = message.lastIndex() + 1;
      }
    }
    return next;
  }
}
