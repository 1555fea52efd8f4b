package io.rvi.bench.load;

import io.rvi.api.LogException;
import io.rvi.bench.os.LabException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.HdrHistogram.Histogram;

/**
 * A load shape (a kind of load, such as an open loop) that a warm-up applies in short time windows.
 *
 * @param name the label of this load's windows in the warm-up curve
 */
public record WarmUpLoad(String name, Driver driver) {
  /**
   * The load that will be measured runs for 1/n of each priming window, where n is this value.
   * Priming is the first phase of a warm-up on cold JVMs.
   */
  private static final int MEASURED_LOAD_PART = 10;

  /** A full-speed burst lasts for 1/n of its window, where n is this value. */
  private static final int BURST_PART = 2;

  /** A new cluster may fail for a window or two, while its first leader settles. */
  private static final int FAILED_WINDOWS_MAX = 3;

  /** A window that is repeated is this long, because the first may last only milliseconds. */
  private static final Duration RETRY_WINDOW = Duration.ofSeconds(1);

  /** Runs one window of a load. */
  @FunctionalInterface
  public interface Driver {
    /**
     * Applies the load for about the given length of time, and waits for its last operations to
     * complete.
     */
    Sample run(Duration length) throws InterruptedException;
  }

  /** The number and median latency of the operations that succeeded in a window. */
  public record Sample(long operations, long p50Ns) {
    private static Sample of(Histogram latencies) {
      return new Sample(latencies.getTotalCount(), latencies.getValueAtPercentile(50));
    }
  }

  /**
   * Returns a load that runs one operation at a time, back to back. Cold JVMs start with this load,
   * so it throws a {@link LabException} with the backend's error if no operation ever succeeds.
   */
  public static WarmUpLoad closedLoop(Operation operation, Duration deadline) {
    AtomicBoolean hasSucceeded = new AtomicBoolean();
    return new WarmUpLoad(
        "closed loop",
        length -> {
          for (int attempt = 1; ; attempt++) {
            Duration window = attempt == 1 ? length : RETRY_WINDOW;
            ClosedLoopPlan plan = new ClosedLoopPlan(1, Duration.ZERO, window, deadline);
            ClosedLoop loop = new ClosedLoop(plan, operation);
            Sample sample = Sample.of(loop.run().service());
            hasSucceeded.compareAndSet(false, sample.operations() > 0);
            // The measured load reports a refusal, together with the backend's remedy.
            if (hasSucceeded.get() || loop.firstError().isEmpty() || loop.refusal().isPresent()) {
              return sample;
            }
            if (attempt == FAILED_WINDOWS_MAX) {
              throw failure(loop.firstError().orElseThrow());
            }
          }
        });
  }

  private static LabException failure(Throwable error) {
    Throwable cause =
        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    String reason = cause instanceof LogException ? cause.getMessage() : cause.toString();
    return new LabException("every operation of the warm-up failed: " + reason, cause);
  }

  /** Returns a load that starts operations on a schedule. */
  public static WarmUpLoad openLoop(Operation operation, Arrivals arrivals, Duration deadline) {
    // At a low rate, extend the window so that it contains at least one operation.
    long shortestNs = 1 + arrivals.schedule().nextNs();
    return new WarmUpLoad(
        "open loop",
        length -> {
          Duration window = Duration.ofNanos(Math.max(length.toNanos(), shortestNs));
          // The operations in flight need no limit, because the window's length already bounds
          // their number.
          OpenLoopPlan plan =
              new OpenLoopPlan(arrivals, Duration.ZERO, window, Integer.MAX_VALUE, deadline);
          try (RunningLoad running = RunningLoad.start(plan, operation)) {
            return Sample.of(running.await().response(Outcome.COMMITTED));
          }
        });
  }

  /**
   * Returns a load of full-speed bursts. The pauses between them leave the CPUs to the JIT
   * compilers and let the disk catch up. Without pauses, the measurement would start with a page
   * cache full of dirty pages.
   *
   * @param depth the number of operations in flight
   */
  public static WarmUpLoad saturation(Operation operation, int depth, Duration deadline) {
    return new WarmUpLoad(
        "saturation",
        length -> {
          LoadClock clock = LoadClock.system();
          long endNs = clock.nowNs() + length.toNanos();
          ClosedLoopPlan plan =
              new ClosedLoopPlan(depth, Duration.ZERO, length.dividedBy(BURST_PART), deadline);
          Sample sample = Sample.of(new ClosedLoop(plan, operation).saturate().service());
          clock.parkUntil(endNs);
          return sample;
        });
  }

  /** Returns a copy of this load whose windows last at least {@code min}. */
  public WarmUpLoad lasting(Duration min) {
    return new WarmUpLoad(name, length -> driver.run(length.compareTo(min) < 0 ? min : length));
  }

  /**
   * Returns a load that divides each window equally among the given loads, which have the same
   * shape. It reports the mean of their median latencies.
   */
  public static WarmUpLoad inTurn(List<WarmUpLoad> loads) {
    return new WarmUpLoad(
        loads.get(0).name(),
        length -> {
          long operations = 0;
          long sumNs = 0;
          for (WarmUpLoad load : loads) {
            Sample sample = load.driver().run(length.dividedBy(loads.size()));
            operations += sample.operations();
            sumNs += sample.p50Ns();
          }
          return new Sample(operations, sumNs / loads.size());
        });
  }

  /**
   * Returns the priming load, which runs before this load on cold JVMs. A paced or batched load
   * makes too few requests to reach the thresholds of the C2 compiler, so the JVMs would seem to
   * have finished compiling while they are still cold. The closed loop supplies enough requests.
   *
   * <p>Each priming window also runs this load briefly. That keeps this load's branches in the JIT
   * profile, so that the later switch to this load does not deoptimize the code.
   */
  WarmUpLoad primedBy(WarmUpLoad closedLoop) {
    return new WarmUpLoad(
        "priming",
        length -> {
          Duration slice = length.dividedBy(MEASURED_LOAD_PART);
          var unused = driver.run(slice);
          return closedLoop.driver().run(length.minus(slice));
        });
  }
}
