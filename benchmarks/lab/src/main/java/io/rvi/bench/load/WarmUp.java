package io.rvi.bench.load;

import io.rvi.bench.load.WarmUpCurve.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs one warm-up. It applies each load shape (a kind of load, such as an open loop) one time
 * window after another, until that load is steady. All shapes share the warm-up's time limits.
 */
public final class WarmUp {
  private static final long WINDOW_MS = 1_000;

  /** After this many consecutive windows without a success, the log is assumed to be down. */
  private static final int EMPTY_WINDOWS_MAX = 5;

  /**
   * The number of operations that cold JVMs must run. C2 compiles in waves, as methods reach its
   * thresholds of 5,000 to 15,000 calls, and is quiet in between. Some methods run for only a
   * fraction of the operations, so this is four times the highest threshold.
   */
  private static final long FIRST_LOAD_OPERATIONS = 60_000;

  /**
   * The minimum number of windows per load if the warm-up ends by operation count. A new load shape
   * deoptimizes some code, and recompiling it takes this many windows.
   */
  private static final int COUNTED_WINDOWS_MIN = 3;

  /**
   * The fraction of a fixed-length warm-up that is spent on priming, which is the initial closed
   * loop on cold JVMs.
   */
  private static final double PRIMING_SHARE = 0.75;

  private final WarmUpLimits limits;
  private final LongSupplier compilationMs;
  private final LoadClock clock;
  private final List<Window> windows = new ArrayList<>();
  private long operationsNeeded = FIRST_LOAD_OPERATIONS;
  private long elapsedMs;
  private int emptyWindows;
  private boolean countsOnly;
  private boolean trustsPriming;

  // Whether priming failed to reach a steady state. Later loads may then look steady even though
  // the JVMs are still cold.
  private boolean cold;

  /**
   * Prepares a warm-up.
   *
   * @param compilationMs returns the most time that any one JVM has spent compiling since the
   *     previous call
   */
  public WarmUp(WarmUpLimits limits, LongSupplier compilationMs, LoadClock clock) {
    this.limits = limits;
    this.compilationMs = compilationMs;
    this.clock = clock;
  }

  /**
   * Applies a load until it is steady or the time is used up.
   *
   * @return the curve so far, including earlier loads
   */
  public WarmUpCurve apply(WarmUpLoad load) throws InterruptedException {
    int first = windows.size();
    boolean isJudgedAlone = trustsPriming && !cold;
    boolean steady =
        isJudgedAlone
            ? run(
                load,
                limits.max().toMillis(),
                () -> SteadyState.isReached(windows.subList(first, windows.size()), 0))
            : run(load, limits.max().toMillis());
    return new WarmUpCurve(windows, steady && !cold);
  }

  /**
   * Applies a load that has already reached a steady state at a different rate, until JIT
   * compilation has subsided. This takes one window if the new rate runs no new code.
   */
  public WarmUpCurve applyWhileCompiling(WarmUpLoad load) throws InterruptedException {
    boolean quiet =
        run(load, limits.max().toMillis(), () -> SteadyState.isCompilationQuiet(windows));
    return new WarmUpCurve(windows, quiet && !cold);
  }

  /** Runs a closed loop on cold JVMs, to prepare them for the load that is applied next. */
  public void prime(WarmUpLoad load, WarmUpLoad closedLoop) throws InterruptedException {
    double share = limits.min().equals(limits.max()) ? PRIMING_SHARE : 1;
    cold = !run(load.primedBy(closedLoop), Math.round(share * limits.max().toMillis()));
  }

  /**
   * Judges the load after a steady priming by its own windows alone, so that a long priming does
   * not lengthen it too. This suits one server JVM, whose compiler does not wait for other nodes'
   * CPUs.
   */
  public void trustPriming() {
    trustsPriming = true;
  }

  /** Whether the JVMs have run enough operations to get their code compiled. */
  public boolean hasRunEnough() {
    return operationsNeeded <= 0;
  }

  /** Calls {@link #prime} and then {@link #apply}. */
  public WarmUpCurve primeAndApply(WarmUpLoad load, WarmUpLoad closedLoop)
      throws InterruptedException {
    prime(load, closedLoop);
    return apply(load);
  }

  /** Returns a short warm-up with its own curve, for another load shape on the same JVMs. */
  public WarmUp forFurtherLoad() {
    WarmUp further = new WarmUp(limits.forFurtherLoad(), compilationMs, clock);
    further.cold = cold;
    further.operationsNeeded = operationsNeeded;
    var unused = compilationMs.getAsLong();
    return further;
  }

  /**
   * Scales the required number of operations by the factor that was applied to the compilation
   * thresholds of every cold JVM. Call it before any load.
   */
  public void scaleThresholds(double factor) {
    operationsNeeded = Math.round(factor * FIRST_LOAD_OPERATIONS);
  }

  /**
   * Makes the warm-up end once the JVMs have run enough operations, without waiting for compilation
   * to subside. The last bursts of compilation disturb tail percentiles, but hardly affect a
   * median.
   */
  public void endByCount() {
    countsOnly = true;
  }

  private boolean run(WarmUpLoad load, long untilMs) throws InterruptedException {
    int first = windows.size();
    return run(
        load,
        untilMs,
        () ->
            countsOnly
                ? windows.size() - first >= COUNTED_WINDOWS_MIN
                : SteadyState.isReached(windows, first));
  }

  private boolean run(WarmUpLoad load, long untilMs, BooleanSupplier isReached)
      throws InterruptedException {
    boolean steady = false;
    while (elapsedMs < untilMs
        && emptyWindows < EMPTY_WINDOWS_MAX
        && !(steady && elapsedMs >= limits.min().toMillis())) {
      Window window = nextWindow(load);
      windows.add(window);
      elapsedMs += window.lengthMs();
      emptyWindows = window.operations() == 0 ? emptyWindows + 1 : 0;
      operationsNeeded -= window.operations();
      steady = hasRunEnough() && isReached.getAsBoolean();
    }
    return steady;
  }

  private Window nextWindow(WarmUpLoad load) throws InterruptedException {
    long startNs = clock.nowNs();
    Duration length = Duration.ofMillis(Math.min(WINDOW_MS, limits.max().toMillis()));
    WarmUpLoad.Sample sample = load.driver().run(length);
    // Wait for the end of the window, because an open loop returns as soon as its last operation
    // ends, which may be earlier.
    clock.parkUntil(startNs + length.toNanos());
    long compiledMs = compilationMs.getAsLong();
    long lengthMs = (clock.nowNs() - startNs) / 1_000_000;
    return new Window(load.name(), lengthMs, sample.operations(), sample.p50Ns(), compiledMs);
  }
}
