package io.rvi.bench.load;

import io.rvi.api.LogException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a fixed number of operations in flight, starting a new one whenever one ends.
 *
 * <p>This measures a log's maximum throughput, or the cost of a single operation. It does
 * <em>not</em> measure the latency that users see, because it stops sending while the log stalls.
 * Latency under load comes from {@link OpenLoop}.
 */
public final class ClosedLoop {
  /** How long past the deadline the load waits for the last operations. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final int DIGITS = 3;

  private final ClosedLoopPlan plan;
  private final Operation operation;
  private final LoadClock clock;
  private final Semaphore permits;
  private final Recorder service = new Recorder(DIGITS);
  private final Map<Outcome, LongAdder> counts = new ConcurrentHashMap<>();
  private final AtomicLong started = new AtomicLong();
  // The first error. If several operations fail at the same time, any of them may count as the
  // first.
  private volatile @Nullable Throwable firstError;
  private volatile @Nullable LogException refusal;
  private volatile boolean stopsOnRefusal;
  private volatile boolean isChained;
  private volatile long fromNs;
  private volatile long toNs;

  /** Prepares a load, which can run once. */
  public ClosedLoop(ClosedLoopPlan plan, Operation operation) {
    this(plan, operation, LoadClock.system());
  }

  ClosedLoop(ClosedLoopPlan plan, Operation operation, LoadClock clock) {
    this.plan = plan;
    this.operation = operation;
    this.clock = clock;
    this.permits = new Semaphore(plan.inFlight());
  }

  /**
   * Runs the load and waits for its last operations until their deadline has passed. Each operation
   * is started by the calling thread.
   *
   * @return the results, with {@link Outcome#TIMED_OUT} for operations that never ended
   * @throws InterruptedException if interrupted; operations in flight keep running
   */
  public Result run() throws InterruptedException {
    fromNs = clock.nowNs() + plan.warmUp().toNanos();
    toNs = fromNs + plan.measured().toNanos();
    try {
      while (clock.acquire(permits, 1, toNs)) {
        if (isOver(clock.nowNs())) {
          permits.release();
          break;
        }
        send(started.getAndIncrement());
      }
    } catch (InterruptedException e) {
      toNs = clock.nowNs();
      throw e;
    }
    Duration patience = plan.deadline().plus(GRACE);
    boolean drained = clock.acquire(permits, plan.inFlight(), clock.nowNs() + patience.toNanos());
    long left = drained ? 0 : plan.inFlight() - permits.availablePermits();
    count(Outcome.TIMED_OUT, left);
    return result();
  }

  /**
   * Like {@link #run}, but each operation starts on the client thread that completed the previous
   * one. This avoids a wake-up per operation, which would limit the throughput. When several
   * operations end together, their successors start together, so they can be batched again even
   * with few operations in flight.
   */
  public Result saturate() throws InterruptedException {
    isChained = true;
    return run();
  }

  /** The error of the first failed operation, if any. */
  public Optional<Throwable> firstError() {
    return Optional.ofNullable(firstError);
  }

  /** Makes the load stop sending once it has a {@link #refusal}. */
  public void stopOnRefusal() {
    stopsOnRefusal = true;
  }

  /** The first error of an append that only an operator can remedy, such as a full disk. */
  public Optional<LogException> refusal() {
    return Optional.ofNullable(refusal);
  }

  private boolean isOver(long nowNs) {
    return nowNs >= toNs || (refusal != null && stopsOnRefusal);
  }

  private void send(long index) {
    long sentNs = clock.nowNs();
    CompletableFuture<?> future;
    try {
      future = operation.start(index);
    } catch (RuntimeException e) {
      ended(sentNs, e);
      permits.release();
      return;
    }
    // Do not start the next operation from one that completed immediately, because that could
    // recurse without limit.
    boolean isOverAlready = future.isDone();
    var unused =
        future.whenComplete(
            (result, error) -> {
              long nowNs = ended(sentNs, error);
              if (!isChained || isOverAlready || isOver(nowNs)) {
                permits.release();
              } else {
                send(started.getAndIncrement());
              }
            });
  }

  private long ended(long sentNs, @Nullable Throwable error) {
    long nowNs = clock.nowNs();
    if (error != null && firstError == null) {
      firstError = error;
    }
    if (error != null && refusal == null) {
      Refusals.of(error).ifPresent(found -> refusal = found);
    }
    if (nowNs >= fromNs && nowNs < toNs) {
      Outcome how = Outcome.of(error);
      count(how, 1);
      if (how == Outcome.COMMITTED) {
        service.recordValue(nowNs - sentNs);
      }
    }
    return nowNs;
  }

  private void count(Outcome outcome, long more) {
    counts.computeIfAbsent(outcome, absent -> new LongAdder()).add(more);
  }

  private Result result() {
    Map<Outcome, Long> sums = new EnumMap<>(Outcome.class);
    counts.forEach((outcome, adder) -> sums.put(outcome, adder.sum()));
    return new Result(plan, new OutcomeCounts(sums), service.getIntervalHistogram());
  }

  /**
   * The results of a closed loop.
   *
   * @param counts the operations that ended in the measured part, plus those that never ended
   * @param service the service times of the committed operations, in nanoseconds
   */
  public record Result(ClosedLoopPlan plan, OutcomeCounts counts, Histogram service) {
    /** Committed operations per second. Failed operations do not count. */
    public double committedPerSecond() {
      return counts.of(Outcome.COMMITTED) * 1e9 / plan.measured().toNanos();
    }
  }
}
