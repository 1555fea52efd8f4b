package io.rvi.bench.load;

import io.rvi.api.LogException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Starts operations on a schedule, whether or not earlier ones have ended, and times each from its
 * intended start. A stall therefore affects every operation that was due during it.
 *
 * <p>An instance runs once, in the thread that calls {@link #run}. Any thread may call the other
 * methods meanwhile.
 */
public final class OpenLoop {
  /** How long past the deadline the load waits for the last operations, in nanoseconds. */
  private static final long GRACE_NS = 1_000_000_000L;

  /** The polling interval while waiting for the last operations. */
  private static final long DRAIN_STEP_NS = 1_000_000L;

  private final OpenLoopPlan plan;
  private final Operation operation;
  private final LoadClock clock;
  private final OperationLog log;
  // Invariant: 0 <= inFlight <= plan.inFlightMax().
  private final AtomicInteger inFlight = new AtomicInteger();
  // The latest send time of any committed operation. It never decreases.
  private final AtomicLong latestCommittedSendNs = new AtomicLong(Long.MIN_VALUE);
  // The first error. If several operations fail at the same time, any of them may count as the
  // first.
  private volatile @Nullable Throwable firstError;
  private final CountDownLatch begun = new CountDownLatch(1);
  // The start time of the load. It is set once, before the latch opens.
  private volatile long startNs;
  private volatile boolean stopped;
  private volatile boolean stopsOnRefusal;
  private volatile @Nullable LogException refusal;
  // The indexes of the refused operations. Guarded by itself.
  private final BitSet refused = new BitSet();

  /** Prepares a load. */
  public OpenLoop(OpenLoopPlan plan, Operation operation, LoadClock clock) {
    this.plan = plan;
    this.operation = operation;
    this.clock = clock;
    this.log = new OperationLog(starts(plan));
  }

  private static long[] starts(OpenLoopPlan plan) {
    Arrivals.Schedule schedule = plan.arrivals().schedule();
    long[] starts = new long[1_024];
    int count = 0;
    for (long next = schedule.nextNs(); next < plan.lengthNs(); next = schedule.nextNs()) {
      if (count == starts.length) {
        starts = Arrays.copyOf(starts, 2 * count);
      }
      starts[count++] = next;
    }
    return Arrays.copyOf(starts, count);
  }

  /**
   * Runs the load until it ends or {@link #stop} is called. It then waits for the last operations,
   * but gives up after their deadline has passed.
   *
   * @throws InterruptedException if interrupted; operations in flight continue
   */
  public LoadResult run() throws InterruptedException {
    SenderCost cost = sendAll();
    long endNs = clock.nowNs() + plan.deadline().toNanos() + GRACE_NS;
    while (inFlight.get() > 0 && clock.nowNs() < endNs) {
      clock.parkUntil(clock.nowNs() + DRAIN_STEP_NS);
    }
    return new LoadResult(plan, log, cost);
  }

  private SenderCost sendAll() throws InterruptedException {
    try (LoadClock.Promptness prompt = clock.prompt()) {
      long processorNs = clock.processorNs();
      long countedFromNs = 0;
      boolean counts = false;
      startNs = clock.nowNs();
      begun.countDown();
      for (int index = 0; index < log.capacity() && !isStopped(); index++) {
        clock.parkUntil(startNs + log.intendedNs(index));
        if (!counts && log.intendedNs(index) >= plan.warmUp().toNanos()) {
          counts = true;
          processorNs = clock.processorNs();
          countedFromNs = elapsedNs();
        }
        send(index);
      }
      return new SenderCost(
          clock.processorNs() - processorNs, elapsedNs() - countedFromNs, prompt.realTime());
    }
  }

  private boolean isStopped() {
    return stopped || (stopsOnRefusal && refusal != null);
  }

  private void send(int index) {
    log.sent(index, elapsedNs());
    if (inFlight.get() >= plan.inFlightMax()) {
      log.ended(index, elapsedNs(), Outcome.OVERFLOWED);
      return;
    }
    inFlight.incrementAndGet();
    CompletableFuture<?> future;
    try {
      future = operation.start(index);
    } catch (RuntimeException e) {
      ended(index, e);
      return;
    }
    var unused = future.whenComplete((result, error) -> ended(index, error));
  }

  private void ended(int index, @Nullable Throwable error) {
    if (error != null && firstError == null) {
      firstError = error;
    }
    if (error != null) {
      Refusals.of(error).ifPresent(found -> noteRefusal(index, found));
    }
    Outcome how = Outcome.of(error);
    log.ended(index, elapsedNs(), how);
    if (how == Outcome.COMMITTED) {
      latestCommittedSendNs.accumulateAndGet(log.sentNs(index), Math::max);
    }
    inFlight.decrementAndGet();
  }

  private void noteRefusal(int index, LogException error) {
    synchronized (refused) {
      refused.set(index);
      if (refusal == null) {
        refusal = error;
      }
    }
  }

  /**
   * Makes the load stop sending once it has a {@link #refusal}. A load under injected faults must
   * not do so, because a fault can make a backend refuse appends for a while.
   */
  public void stopOnRefusal() {
    stopsOnRefusal = true;
  }

  /** The first error of an append that only an operator can remedy, such as a full disk. */
  public Optional<LogException> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Whether an operation ended with an error of the kind that {@link #refusal} returns. */
  public boolean wasRefused(int index) {
    synchronized (refused) {
      return refused.get(index);
    }
  }

  /** Stops sending. {@link #run} returns after the last operations have ended. */
  public void stop() {
    stopped = true;
  }

  /** Waits until {@link #run} has started, after which {@link #elapsedNs} is valid. */
  public void awaitBegin() throws InterruptedException {
    begun.await();
  }

  /** Nanoseconds since the start of the load. */
  public long elapsedNs() {
    return clock.nowNs() - startNs;
  }

  /**
   * Whether an operation sent after the given time has committed, which shows that the log has
   * recovered from any failure at that time.
   *
   * @param timeNs nanoseconds since the start of the load
   */
  public boolean committedSince(long timeNs) {
    return latestCommittedSendNs.get() > timeNs;
  }

  /**
   * Returns a copy of the finished load's operations with alternative end times, such as the times
   * at which a consumer received each record. An operation without an alternative end time keeps
   * its outcome if it failed, and otherwise counts as timed out.
   *
   * @param endNs maps an operation's index to its alternative end time on the load's clock
   */
  public OperationLog timedTo(IntFunction<OptionalLong> endNs) {
    OperationLog other =
        new OperationLog(IntStream.range(0, log.size()).mapToLong(log::intendedNs).toArray());
    for (int index = 0; index < log.size(); index++) {
      other.sent(index, log.sentNs(index));
      OptionalLong end = endNs.apply(index);
      Outcome outcome = log.outcome(index);
      if (end.isPresent()) {
        other.ended(index, end.getAsLong() - startNs, Outcome.COMMITTED);
      } else if (outcome != Outcome.COMMITTED && outcome != Outcome.TIMED_OUT) {
        other.ended(index, log.endedNs(index), outcome);
      }
    }
    return other;
  }

  /** The error of the first failed operation, if any. */
  public Optional<Throwable> firstError() {
    return Optional.ofNullable(firstError);
  }

  /** The operations so far. */
  public OperationLog operations() {
    return log;
  }
}
