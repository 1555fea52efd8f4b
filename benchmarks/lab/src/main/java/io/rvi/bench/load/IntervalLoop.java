package io.rvi.bench.load;

import io.rvi.api.LogException;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An open loop whose memory does not depend on its length. Like {@code OpenLoop}, it times every
 * operation from its intended start, but it keeps only the histograms of the current intervals.
 *
 * <p>An operation's index is the time on the load's clock at which it was due. No two operations
 * are due in the same nanosecond, so a consumer can time a record that carries its index.
 *
 * <p>The load stops at its first {@linkplain Refusals refusal}.
 */
public final class IntervalLoop implements AutoCloseable {
  /** How long past the deadline an interval waits for its last operations. */
  private static final long GRACE_NS = 1_000_000_000L;

  private static final long DRAIN_STEP_NS = 1_000_000L;

  /** How long {@link #advance} may take to notice that the sender has stopped early. */
  private static final long CHECK_STEP_NS = 1_000_000_000L;

  private static final long END_MAX_MS = 5_000;

  /** The bound on the operations in flight, which keeps their futures within the heap. */
  private static final int IN_FLIGHT_MAX = 1 << 18;

  /**
   * The sender skips an operation that is later than this, or than the load is long. Otherwise, a
   * rate that it cannot reach would make the load last many times as long as planned.
   */
  private static final long BEHIND_MAX_NS = 5_000_000_000L;

  private static final long BEHIND_ALLOWED_NS = 1_000_000_000L;

  private final Plan plan;
  private final Operation operation;
  private final LoadClock clock;
  private final long leadInNs;
  private final long lengthNs;
  private final Queue<LoadInterval> open = new ConcurrentLinkedQueue<>();
  private final AtomicInteger inFlight = new AtomicInteger();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong committedWithin = new AtomicLong();
  private final CompletableFuture<SenderCost> cost = new CompletableFuture<>();
  private final Thread sender = new Thread(this::sendOrFail, "load-sender");
  private volatile long startNs;
  private volatile @Nullable Throwable firstError;
  private volatile @Nullable LogException refusal;
  private volatile boolean isStopped;

  /**
   * The parameters of a load.
   *
   * @param groups when the groups of operations are due
   * @param groupSize the operations that the sender starts each time that it wakes
   * @param intervals the number of equal intervals into which the measured part is divided
   * @param awaitsReceipts whether consumers report each committed record to {@link #received}
   */
  public record Plan(
      Arrivals groups,
      int groupSize,
      Duration leadIn,
      Duration measured,
      int intervals,
      Duration deadline,
      boolean awaitsReceipts) {}

  /** Prepares a load, which can run once. */
  public IntervalLoop(Plan plan, Operation operation, LoadClock clock) {
    this.plan = plan;
    this.operation = operation;
    this.clock = clock;
    this.leadInNs = plan.leadIn().toNanos();
    this.lengthNs = leadInNs + plan.measured().toNanos();
  }

  /** Starts the load on a thread of its own. */
  public void start() {
    startNs = clock.nowNs();
    sender.setDaemon(true);
    sender.start();
  }

  /** Sends the whole load in the calling thread. */
  void send() {
    startNs = clock.nowNs();
    sendOrFail();
  }

  private void sendOrFail() {
    try (LoadClock.Promptness prompt = clock.prompt()) {
      Arrivals.Schedule schedule = plan.groups().schedule();
      Cursor cursor = new Cursor(schedule);
      sendUntil(cursor, 0, leadInNs);
      long processorNs = clock.processorNs();
      long countedFromNs = elapsedNs();
      for (int i = 0; i < plan.intervals() && !isStopped; i++) {
        sendUntil(cursor, boundNs(i), boundNs(i + 1));
      }
      cost.complete(
          new SenderCost(
              clock.processorNs() - processorNs, elapsedNs() - countedFromNs, prompt.realTime()));
    } catch (InterruptedException | RuntimeException | Error e) {
      cost.completeExceptionally(e);
    }
  }

  private long boundNs(int interval) {
    return leadInNs + (lengthNs - leadInNs) * interval / plan.intervals();
  }

  /** The sender's position in the schedule. */
  private final class Cursor {
    private final Arrivals.Schedule schedule;
    private int leftInGroup;
    private long dueNs = -1;

    Cursor(Arrivals.Schedule schedule) {
      this.schedule = schedule;
      advance();
    }

    boolean startsGroup() {
      return leftInGroup == plan.groupSize();
    }

    void advance() {
      dueNs++;
      if (--leftInGroup <= 0) {
        leftInGroup = plan.groupSize();
        dueNs = Math.max(dueNs, schedule.nextNs());
      }
    }
  }

  private void sendUntil(Cursor cursor, long fromNs, long untilNs) throws InterruptedException {
    LoadInterval interval = new LoadInterval(fromNs, untilNs, plan.awaitsReceipts());
    open.add(interval);
    long behindMaxNs = Math.max(BEHIND_ALLOWED_NS, Math.min(BEHIND_MAX_NS, lengthNs));
    for (; cursor.dueNs < untilNs && !isStopped; cursor.advance()) {
      if (cursor.startsGroup()) {
        clock.parkUntil(startNs + cursor.dueNs);
      }
      long sentNs = Math.max(cursor.dueNs, elapsedNs());
      long lateNs = sentNs - cursor.dueNs;
      interval.due(lateNs);
      if (lateNs > behindMaxNs || inFlight.get() >= IN_FLIGHT_MAX) {
        interval.ended(Outcome.OVERFLOWED, lateNs, 0);
      } else {
        start(interval, cursor.dueNs, sentNs);
      }
    }
    interval.seal(elapsedNs());
  }

  private void start(LoadInterval interval, long dueNs, long sentNs) {
    sent.incrementAndGet();
    inFlight.incrementAndGet();
    CompletableFuture<?> future;
    try {
      future = operation.start(startNs + dueNs);
    } catch (RuntimeException e) {
      future = CompletableFuture.failedFuture(e);
    }
    var unused = future.whenComplete((result, error) -> ended(interval, dueNs, sentNs, error));
  }

  private void ended(LoadInterval interval, long dueNs, long sentNs, @Nullable Throwable error) {
    long nowNs = Math.max(sentNs, elapsedNs());
    if (error == null && nowNs >= leadInNs && nowNs < lengthNs) {
      committedWithin.incrementAndGet();
    } else if (error != null && firstError == null) {
      firstError = error;
    }
    inFlight.decrementAndGet();
    LogException refused = error == null ? null : Refusals.of(error).orElse(null);
    if (refused == null) {
      interval.ended(Outcome.of(error), nowNs - dueNs, nowNs - sentNs);
      return;
    }
    if (refusal == null) {
      refusal = refused;
    }
    isStopped = true;
    interval.endedRefused(Outcome.of(error), nowNs - dueNs);
  }

  /** Notes that a consumer received the record of an operation. Other indexes are ignored. */
  public void received(long index, long nowNs) {
    long dueNs = index - startNs;
    for (LoadInterval interval : open) {
      if (dueNs >= interval.fromNs() && dueNs < interval.untilNs()) {
        interval.received(Math.max(0, nowNs - index));
        return;
      }
    }
  }

  /**
   * Waits until the load is {@code untilNs} old or has ended, and passes on the measured intervals
   * that have closed, in order.
   *
   * @return whether the load continues
   */
  public boolean advance(long untilNs, Consumer<LoadInterval> closed) throws InterruptedException {
    long patienceNs = plan.deadline().toNanos() + GRACE_NS;
    while (true) {
      // Read this first, because a sender that has ended adds no more intervals.
      boolean isSent = cost.isDone();
      if (isSent) {
        var unused = senderCost();
      }
      for (LoadInterval first = open.peek();
          first != null && first.close(elapsedNs(), patienceNs);
          first = open.peek()) {
        open.remove();
        if (first.untilNs() > leadInNs) {
          closed.accept(first);
        }
      }
      long nowNs = elapsedNs();
      if (isSent && open.isEmpty()) {
        return false;
      }
      if (nowNs >= untilNs) {
        return true;
      }
      long nextNs = Math.max(Math.min(lengthNs, nowNs + CHECK_STEP_NS), nowNs + DRAIN_STEP_NS);
      clock.parkUntil(startNs + Math.min(untilNs, nextNs));
    }
  }

  /** Nanoseconds since the start of the load. */
  public long elapsedNs() {
    return clock.nowNs() - startNs;
  }

  /** The number of operations that have been started, including those of the lead-in. */
  public long sent() {
    return sent.get();
  }

  /** The operations that committed during the measured part, per second. */
  public double achievedPerSecond() {
    return committedWithin.get() * 1e9 / (lengthNs - leadInNs);
  }

  /**
   * Waits for the sender to end, and returns its CPU use.
   *
   * @throws java.util.concurrent.CompletionException if the sender failed
   */
  public SenderCost senderCost() {
    return cost.join();
  }

  /** The error of the first failed operation, if any. */
  public Optional<Throwable> firstError() {
    return Optional.ofNullable(firstError);
  }

  /** The backend's error that stopped the load, if any. */
  public Optional<LogException> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** Stops the sender. The log's client has to finish the operations in flight. */
  @Override
  public void close() {
    isStopped = true;
    sender.interrupt();
    try {
      sender.join(END_MAX_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
