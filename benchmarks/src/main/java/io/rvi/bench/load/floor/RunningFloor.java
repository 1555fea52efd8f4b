package io.rvi.bench.load.floor;

import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.RunningLoad;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntUnaryOperator;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The client of a baseline: {@link #warmUp} and {@link #closed} once each, then any number of
 * {@link #paced} loads in turn.
 */
public final class RunningFloor implements AutoCloseable {
  private static final int DIGITS = 3;

  /** Covers the highest configurable rate over the longest configurable round trip. */
  private static final int IN_FLIGHT_MAX = 1 << 19;

  /** Passes the nodes' C2 threshold, see {@link FloorProcess}, even where fsync limits the rate. */
  private static final int WARM_OPERATIONS = 2_000;

  private static final Duration WARM_EXTENSION_MAX = Duration.ofSeconds(5);
  private static final Duration WARM_STEP = Duration.ofMillis(100);
  private static final double WARM_RATE_MAX = 10_000;

  private final FloorChain chain;
  private final Thread receiver = new Thread(this::receive, "floor-receiver");
  // Bounded by the open loop's IN_FLIGHT_MAX.
  private final Queue<CompletableFuture<Void>> inFlight = new ConcurrentLinkedQueue<>();
  private volatile @Nullable IOException failure;

  /**
   * Starts the processes.
   *
   * @param base an existing directory on the file system that holds the cells' data
   * @param route maps a node's port to the port to dial; called for each follower, then the leader
   */
  public RunningFloor(FloorSpec spec, Path base, IntUnaryOperator route) throws IOException {
    chain = FloorChain.start(spec, base, route);
    receiver.setDaemon(true);
  }

  /** Runs in the calling thread during an open loop, for example to inject faults. */
  public interface Meanwhile {
    /** Must return by the end of the load. */
    void run() throws InterruptedException;
  }

  /** The followers' processes, in the order in which they were routed. */
  public List<ProcessHandle> followers() {
    return chain.followers();
  }

  /** Warms the nodes for at least this long, and waits for their JIT compilers to finish. */
  public void warmUp(Duration least) throws IOException, InterruptedException {
    long operations = closedLoop(least).getTotalCount();
    long limitNs = System.nanoTime() + WARM_EXTENSION_MAX.toNanos();
    while (operations < WARM_OPERATIONS && System.nanoTime() < limitNs) {
      operations += closedLoop(WARM_STEP).getTotalCount();
    }
    chain.awaitIdle();
  }

  /** Returns a closed loop's latencies in nanoseconds, after warming the open-loop path too. */
  public Histogram closed(Duration length) throws IOException, InterruptedException {
    Histogram latencies = closedLoop(length);
    receiver.start();
    double halfCapacity = 0.5e9 / latencies.getMean();
    paced(new Arrivals.Constant(Math.min(WARM_RATE_MAX, halfCapacity)), WARM_STEP, () -> {});
    chain.awaitIdle();
    return latencies;
  }

  private Histogram closedLoop(Duration length) throws IOException {
    CompletableFuture<Void> watchdog = chain.killAfter(length.plus(Floor.STALL_MAX));
    try {
      Histogram histogram = new Histogram(DIGITS);
      long endNs = System.nanoTime() + length.toNanos();
      for (long startNs = System.nanoTime(); startNs < endNs; startNs = System.nanoTime()) {
        chain.append();
        histogram.recordValue(System.nanoTime() - startNs);
      }
      return histogram;
    } finally {
      watchdog.complete(null);
    }
  }

  /**
   * Runs an open loop: each append is sent when it is due, however many are in flight.
   *
   * @throws IOException unless every append was acknowledged
   */
  public LoadResult paced(Arrivals arrivals, Duration length, Meanwhile meanwhile)
      throws IOException, InterruptedException {
    OpenLoopPlan plan =
        new OpenLoopPlan(arrivals, Duration.ZERO, length, IN_FLIGHT_MAX, Floor.STALL_MAX);
    CompletableFuture<Void> watchdog = chain.killAfter(length.plus(Floor.STALL_MAX));
    try (RunningLoad load = RunningLoad.start(plan, index -> send())) {
      meanwhile.run();
      LoadResult result = load.await();
      long missing = result.intended() - result.counts().of(Outcome.COMMITTED);
      if (missing > 0) {
        throw new IOException(
            missing + " of " + result.intended() + " appends were not acknowledged", failure);
      }
      return result;
    } finally {
      watchdog.complete(null);
    }
  }

  private CompletableFuture<Void> send() {
    CompletableFuture<Void> ack = new CompletableFuture<>();
    inFlight.add(ack);
    try {
      // Read after the add, so that this thread or the failing receiver completes the future.
      IOException earlier = failure;
      if (earlier == null) {
        chain.send();
      } else {
        fail(earlier);
      }
    } catch (IOException e) {
      fail(e);
    }
    return ack;
  }

  private void receive() {
    try {
      while (true) {
        chain.receive();
        CompletableFuture<Void> ack = inFlight.poll();
        if (ack != null) {
          ack.complete(null);
        }
      }
    } catch (IOException e) {
      fail(e);
    }
  }

  private void fail(IOException cause) {
    failure = cause;
    for (CompletableFuture<Void> ack = inFlight.poll(); ack != null; ack = inFlight.poll()) {
      ack.completeExceptionally(cause);
    }
  }

  @Override
  public void close() throws IOException {
    chain.close();
  }
}
