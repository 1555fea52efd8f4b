package io.rvi.raft.client;

import io.rvi.api.Appended;
import java.util.concurrent.CompletableFuture;

/**
 * An append and its future. The future is completed only by tasks on the serial executor of the
 * partition's {@code PartitionAppender}.
 */
final class PendingRecord {
  private final byte[] payload;
  private final long arrived;
  private final PendingBudget budget;
  private final CompletableFuture<Appended> future = new CompletableFuture<>();
  private boolean ended;
  private boolean released;

  PendingRecord(byte[] payload, long arrived, PendingBudget budget) {
    this.payload = payload;
    this.arrived = arrived;
    this.budget = budget;
  }

  byte[] payload() {
    return payload;
  }

  /** When {@code append} was called, in {@link Clock#now} time. */
  long arrived() {
    return arrived;
  }

  CompletableFuture<Appended> future() {
    return future;
  }

  boolean ended() {
    return ended;
  }

  /** Releases the append's budget, and completes the append unless it is already complete. */
  void succeed(Appended appended) {
    release();
    ended = true;
    future.complete(appended);
  }

  /** Releases the append's budget, and fails the append unless it is already complete. */
  void fail(RuntimeException outcome) {
    release();
    abandon(outcome);
  }

  /** Fails the append, but keeps its budget until {@link #release}. */
  void abandon(RuntimeException outcome) {
    ended = true;
    future.completeExceptionally(outcome);
  }

  /** Releasing again has no effect. */
  void release() {
    if (!released) {
      released = true;
      budget.give(payload.length);
    }
  }
}
