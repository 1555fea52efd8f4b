package io.rvi.raft.client;

import io.rvi.api.NodeId;
import io.rvi.client.Loop;
import io.rvi.raft.wire.Query;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Moves the leadership of a new partition to its preferred leader, so that leaders are spread as
 * evenly as replicas. This class asks the winner of the first election to transfer leadership,
 * unless the partition already holds records.
 */
final class FirstLeader {
  /**
   * How long to wait for the preferred leader, which may still be opening its replica. After that
   * the current leader stays, because an uneven spread is better than a failed topic creation.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration PAUSE = Duration.ofMillis(50);

  private final LeaderTracker leaders;
  private final NodeId preferred;
  private final long spreadUntilNanos;
  private final Links links;
  private final Loop loop;
  private @Nullable Long giveUpNanos;

  /**
   * Creates an instance for one partition. Once {@code spreadUntilNanos} has passed, the instance
   * accepts any leader, because a transfer costs a second election that might miss the deadline.
   */
  FirstLeader(
      LeaderTracker leaders, NodeId preferred, long spreadUntilNanos, Links links, Loop loop) {
    this.leaders = leaders;
    this.preferred = preferred;
    this.spreadUntilNanos = spreadUntilNanos;
    this.links = links;
    this.loop = loop;
  }

  /**
   * Completes once the preferred leader leads the partition. Another leader is accepted if the
   * partition already holds records or the wait for the preferred leader has expired.
   */
  CompletableFuture<Void> settle(long deadline) {
    return leaders.find(deadline).thenCompose(leader -> settle(leader, deadline));
  }

  private CompletableFuture<Void> settle(Leader leader, long deadline) {
    long now = loop.now();
    long patienceNanos = Math.min(PATIENCE.toNanos(), spreadUntilNanos - now);
    long endNanos = giveUpNanos == null ? now + patienceNanos : giveUpNanos;
    giveUpNanos = endNanos;
    if (leader.node().equals(preferred) || leader.highWatermark() > 0 || now - endNanos >= 0) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> paused = new CompletableFuture<>();
    Futures.onEnd(
        links.shared(leader.node()).read(leaders.group(), new Query.HandOver(preferred).encode()),
        (reply, failure) -> {
          leaders.lost(leader, false);
          loop.after(PAUSE.toNanos(), () -> paused.complete(null));
        });
    return paused.thenCompose(done -> settle(deadline));
  }
}
