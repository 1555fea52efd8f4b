package io.rvi.bench.load;

import java.util.concurrent.CompletableFuture;

/** The operation that a load repeats. */
@FunctionalInterface
public interface Operation {
  /**
   * Starts one operation.
   *
   * @param index the operation's unique number within the load, from 0
   * @return a future that completes when the operation ends, exceptionally if it failed
   * @implSpec Must not wait for the operation, because that would block an open loop's sender.
   */
  CompletableFuture<?> start(long index);
}
