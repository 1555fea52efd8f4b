package io.rvi.bench.baseline;

import io.rvi.bench.host.Child;
import io.rvi.bench.host.Host;
import io.rvi.bench.host.Place;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.RunningLoad;
import io.rvi.spi.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Starts a baseline and acts as its client. Make any calls to {@link #warmUp} and {@link
 * #backToBack} first. Then call {@link #closed} once, and then run any number of {@link #paced}
 * loads one after another.
 */
public final class RunningBaseline implements AutoCloseable {
  /** Connects to each node directly, without a proxy. */
  public static final Route DIRECT = (host, node) -> node;

  private static final int DIGITS = 3;

  /**
   * The limit on appends in flight. It is enough for the highest configurable rate over the longest
   * configurable round trip.
   */
  private static final int IN_FLIGHT_MAX = 1 << 19;

  /**
   * The minimum number of warm-up operations. It exceeds the nodes' C2 threshold (see {@link
   * BaselineChain}), so their code is compiled even if fsync limits the rate.
   */
  private static final int WARM_OPERATIONS = 2_000;

  private static final Duration WARM_EXTENSION_MAX = Duration.ofSeconds(5);
  private static final Duration WARM_STEP = Duration.ofMillis(100);
  private static final double WARM_RATE_MAX = 10_000;

  private final BaselineChain chain;
  private final int acksMax;
  private final Thread receiver = new Thread(this::receive, "floor-receiver");
  // The appends that await an acknowledgement. The open loop limits them to IN_FLIGHT_MAX.
  private final Queue<CompletableFuture<Void>> inFlight = new ConcurrentLinkedQueue<>();
  private volatile @Nullable IOException failure;

  /**
   * Starts the processes.
   *
   * @param places existing directories on the file systems that hold the cells' data; nodes are
   *     assigned to them round-robin, starting with the leader
   * @param route called for each follower, and then for the leader
   */
  public RunningBaseline(BaselineSpec spec, List<Place> places, Route route) throws IOException {
    this(spec, places, SimulatedDisk.NONE, route);
  }

  /**
   * Starts the processes on the testbed's remote hosts, or at {@code local} if the testbed has
   * none.
   */
  public RunningBaseline(BaselineSpec spec, Testbed testbed, Place local, Route route)
      throws IOException {
    this(spec, testbed.fleet().placesOr(local), testbed.disk(), route);
  }

  private RunningBaseline(BaselineSpec spec, List<Place> places, SimulatedDisk disk, Route route)
      throws IOException {
    chain = BaselineChain.start(spec, places, disk, route);
    acksMax = spec.acks();
    receiver.setDaemon(true);
  }

  /** Chooses the address at which a node is dialed. */
  public interface Route {
    /** Returns either the node's endpoint or the endpoint of a proxy in front of the node. */
    Endpoint to(Host host, Endpoint node);
  }

  /** Runs in the calling thread during an open loop, for example to inject faults. */
  public interface Meanwhile {
    /** Runs the action, which must return by the end of the load. */
    void run() throws InterruptedException;
  }

  /**
   * Returns the followers' processes, in the order in which the {@code Route} was called for them.
   */
  public List<Child> followers() {
    return chain.followers();
  }

  /** Sets how many followers the running leader waits for. No append may be in flight. */
  public void waitFor(int followers) {
    if (followers < 0 || followers > acksMax) {
      throw new IllegalArgumentException(
          "this baseline waits for 0 to " + acksMax + " followers, not " + followers);
    }
    chain.spare(acksMax - followers);
  }

  /** Warms the nodes for at least this long, and waits for their JIT compilers to finish. */
  public void warmUp(Duration least) throws IOException, InterruptedException {
    long operations = backToBack(least).getTotalCount();
    long limitNs = System.nanoTime() + WARM_EXTENSION_MAX.toNanos();
    while (operations < WARM_OPERATIONS && System.nanoTime() < limitNs) {
      operations += backToBack(WARM_STEP).getTotalCount();
    }
    chain.awaitIdle();
  }

  /**
   * Runs a closed loop and returns its latencies in nanoseconds. Before returning, it also warms up
   * the code that open loops use.
   */
  public Histogram closed(Duration length) throws IOException, InterruptedException {
    Histogram latencies = backToBack(length);
    receiver.start();
    double halfCapacity = 0.5e9 / latencies.getMean();
    paced(new Arrivals.Constant(Math.min(WARM_RATE_MAX, halfCapacity)), WARM_STEP, () -> {});
    chain.awaitIdle();
    return latencies;
  }

  /** Returns a closed loop's latencies in nanoseconds. */
  public Histogram backToBack(Duration length) throws IOException {
    CompletableFuture<Void> watchdog = chain.killAfter(length.plus(BaselineChain.STALL_MAX));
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
    return paced(arrivals, Duration.ZERO, length, meanwhile);
  }

  /** Runs an open loop that starts with an unmeasured lead-in. */
  public LoadResult paced(Arrivals arrivals, Duration leadIn, Duration length, Meanwhile meanwhile)
      throws IOException, InterruptedException {
    OpenLoopPlan plan =
        new OpenLoopPlan(arrivals, leadIn, length, IN_FLIGHT_MAX, BaselineChain.STALL_MAX);
    CompletableFuture<Void> watchdog =
        chain.killAfter(leadIn.plus(length).plus(BaselineChain.STALL_MAX));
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
      // Check for a failure only after queueing the future, so that either this thread or the
      // failing receiver completes it.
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
