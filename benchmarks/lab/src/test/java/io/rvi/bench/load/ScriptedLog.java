package io.rvi.bench.load;

import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/** A fake log with known latencies: a script decides when each operation completes. */
public final class ScriptedLog implements Operation {
  static final long ONE_MS_NS = 1_000_000L;
  static final long NEVER = Long.MAX_VALUE;

  private final VirtualClock clock;
  private final LongUnaryOperator endOfSentNs;
  private long failingEach = Long.MAX_VALUE;

  /**
   * Creates a scripted log.
   *
   * @param endOfSentNs maps an operation's send time to its completion time, or to {@link #NEVER}
   */
  public ScriptedLog(VirtualClock clock, LongUnaryOperator endOfSentNs) {
    this.clock = clock;
    this.endOfSentNs = endOfSentNs;
  }

  /** Returns a log that completes every operation after the same delay. */
  public static ScriptedLog constant(VirtualClock clock, long delayNs) {
    return new ScriptedLog(clock, sentNs -> sentNs + delayNs);
  }

  /** Returns a log that serves one operation at a time, with a constant service time. */
  public static ScriptedLog queue(VirtualClock clock, long serviceNs) {
    long[] freeAtNs = {0};
    return new ScriptedLog(
        clock,
        sentNs -> {
          freeAtNs[0] = Math.max(freeAtNs[0], sentNs) + serviceNs;
          return freeAtNs[0];
        });
  }

  /** Makes one in every {@code count} operations fail immediately. */
  public ScriptedLog failingEach(long count) {
    failingEach = count;
    return this;
  }

  @Override
  public CompletableFuture<?> start(long index) {
    if (index % failingEach == failingEach - 1) {
      return CompletableFuture.failedFuture(
          new NotCommittedException(ErrorCode.NOT_ENOUGH_REPLICAS, "scripted"));
    }
    CompletableFuture<Long> future = new CompletableFuture<>();
    long endNs = endOfSentNs.applyAsLong(clock.nowNs());
    if (endNs != NEVER) {
      clock.schedule(endNs, () -> future.complete(index));
    }
    return future;
  }
}
