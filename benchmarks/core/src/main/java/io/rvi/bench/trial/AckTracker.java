package io.rvi.bench.trial;

import io.rvi.api.Appended;
import io.rvi.api.ReplicatedLog;
import java.util.concurrent.CompletableFuture;

/** Remembers where a load's records were acknowledged, so that they can be read back. */
interface AckTracker {
  /**
   * Tracks an append. The returned future completes with the same result as {@code append}, after
   * the outcome has been recorded.
   */
  CompletableFuture<Appended> track(int partition, long stamp, CompletableFuture<Appended> append);

  /** Whether appends are outstanding and none has completed since the previous call. */
  boolean isStalled();

  /** Reads back the records of one of the topic's {@code partitions}. */
  void check(ReadBack reader, ReplicatedLog log, int partitions) throws InterruptedException;
}
