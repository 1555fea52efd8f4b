package io.rvi.bench.jmh;

import io.rvi.api.Appended;
import io.rvi.bench.plan.Layouts;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Threads;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures acknowledged appends per second.
 *
 * <p>An asynchronous append returns before anything is replicated, so timing the call alone would
 * measure the client's queue and fill the heap. This benchmark limits the appends in flight to a
 * {@link Window}: once the window is full, each append waits for an earlier one to be acknowledged.
 * The window is drained after every iteration. JMH's operation count therefore matches the number
 * of acknowledgements to within one window per iteration.
 *
 * <p>A failed append ends the fork, because fast failures would inflate the score.
 *
 * <p>How to run: {@code java -jar benchmarks/target/benchmarks.jar AppendThroughput -p depth=1,256}
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 2, time = 3)
@Measurement(iterations = 3, time = 3)
@Fork(5)
@Threads(1)
@State(Scope.Benchmark)
public class AppendThroughput extends LayoutParams {
  /**
   * Sets the window size, then warms up the cluster with a full window until it reaches a steady
   * state.
   */
  @Setup(Level.Trial)
  public void warm(LogUnderTest under, Window window) {
    window.spreadDepth = Layouts.inFlight(window.depth, layout(), under.cell());
    under.warm(under.open(layout())::append, window.total());
  }

  /** Starts one append as soon as the window has room. */
  @Benchmark
  public void append(LogUnderTest under, Window window) throws InterruptedException {
    window.enter();
    var unused = under.clients().append(0).whenComplete(window::leave);
  }

  /** Limits the number of appends in flight, and records the first failure. */
  @State(Scope.Benchmark)
  public static class Window {
    /**
     * How long to wait for an iteration's last appends. It is chosen to be longer than a client's
     * request deadline.
     */
    private static final int DRAIN_MAX_S = 30;

    /**
     * The number of appends in flight for each pair of producer and partition. The total over all
     * pairs is capped, but is never less than this value.
     */
    @Param("256")
    public int depth;

    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private Semaphore permits = new Semaphore(0);
    private int spreadDepth;

    private int total() {
      return Math.max(depth, spreadDepth);
    }

    /** Starts the iteration with no appends in flight. */
    @Setup(Level.Iteration)
    public void open() {
      permits = new Semaphore(total());
    }

    void enter() throws InterruptedException {
      permits.acquire();
      throwFailure();
    }

    void leave(@Nullable Appended appended, @Nullable Throwable error) {
      if (error != null) {
        failure.compareAndSet(null, error);
      }
      permits.release();
    }

    /** Waits for the appends still in flight, and throws if any append failed. */
    @TearDown(Level.Iteration)
    public void drain() throws InterruptedException {
      if (!permits.tryAcquire(total(), DRAIN_MAX_S, TimeUnit.SECONDS)) {
        throw new IllegalStateException("appends did not end within " + DRAIN_MAX_S + " s");
      }
      throwFailure();
    }

    private void throwFailure() {
      Throwable cause = failure.get();
      if (cause != null) {
        throw new IllegalStateException(
            "an append failed, so there is no throughput: " + cause.getMessage(), cause);
      }
    }
  }
}
