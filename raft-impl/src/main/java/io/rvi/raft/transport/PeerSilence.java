package io.rvi.raft.transport;

import io.rvi.raft.link.Turns;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Rate-limits the retries that all groups of a node send to one unresponsive peer over gRPC.
 *
 * <p>Each Ratis appender retries independently, and each retry opens two streams and tries to
 * connect. With dozens of groups, that starves the elections that the peer's failure has caused.
 * This class makes the groups take turns, and lifts the limit for all of them as soon as the peer
 * replies to any group. Thread-safe.
 */
final class PeerSilence {
  /**
   * The number of retries that are allowed without a wait, so that a node with only a few groups is
   * not slowed down.
   */
  static final int BURST = 32;

  private final Duration spacing;
  private final AtomicReference<@Nullable Outage> outage = new AtomicReference<>();

  private record Outage(Turns turns, CountDownLatch over) {}

  PeerSilence(Duration spacing) {
    this.spacing = spacing;
  }

  /** Called when the peer has replied to any group. */
  void heard() {
    Outage ended = outage.get() == null ? null : outage.getAndSet(null);
    if (ended != null) {
      ended.over().countDown();
    }
  }

  /** Waits until a group whose last message went unanswered may send again. */
  void awaitTurn() throws InterruptedException {
    long now = System.nanoTime();
    Outage fresh = new Outage(new Turns(spacing, BURST, now), new CountDownLatch(1));
    Outage known = outage.compareAndExchange(null, fresh);
    Outage current = known == null ? fresh : known;
    var unused = current.over().await(current.turns().take(now).toNanos(), TimeUnit.NANOSECONDS);
  }
}
