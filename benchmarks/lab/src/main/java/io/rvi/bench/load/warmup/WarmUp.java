package io.rvi.bench.load.warmup;

import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.warmup.WarmUpCurve.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** One warm-up: applies load shapes in turn, each until it is steady, within common limits. */
public final class WarmUp {
  private static final long WINDOW_MS = 1_000;

  /** After so many windows in a row without a success, the log is down and will not warm up. */
  private static final int EMPTY_WINDOWS_MAX = 5;

  /**
   * C2 compiles in waves, as methods reach its thresholds of 5,000 to 15,000 calls, and is quiet in
   * between. Some methods run for only a fraction of the operations, so cold JVMs need four times
   * the larger number.
   */
  private static final long FIRST_LOAD_OPERATIONS = 60_000;

  /** Code that only new settings reach must pass C2's largest threshold. */
  private static final long RENEWED_NODES_OPERATIONS = 15_000;

  /** A new load shape deoptimizes some code, which takes this long to be compiled again. */
  private static final int COUNTED_WINDOWS_MIN = 3;

  /** The share of a fixed warm-up that goes to priming. */
  private static final double PRIMING_SHARE = 0.75;

  private final WarmUpLimits limits;
  private final LongSupplier compilationMs;
  private final LoadClock clock;
  private final List<Window> windows = new ArrayList<>();
  private long operationsNeeded = FIRST_LOAD_OPERATIONS;
  private double thresholdScaling = 1;
  private long elapsedMs;
  private int emptyWindows;
  private boolean countsOnly;

  // Set when priming ended unsteady. Later loads may then look steady on JVMs that are still cold.
  private boolean cold;

  /**
   * Prepares a warm-up.
   *
   * @param compilationMs JIT compilation time since the previous call, of the JVM with the most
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
    boolean steady = run(load, limits.max().toMillis());
    return new WarmUpCurve(windows, steady && !cold);
  }

  /**
   * Applies another rate of a load that is already steady, for as long as it makes a JVM compile.
   * That is one window if the rate reaches no new code.
   */
  public WarmUpCurve applyWhileCompiling(WarmUpLoad load) throws InterruptedException {
    boolean quiet =
        run(load, limits.max().toMillis(), () -> SteadyState.isCompilationQuiet(windows));
    return new WarmUpCurve(windows, quiet && !cold);
  }

  /** Primes cold JVMs with a closed loop, for a load that is applied next. */
  public void prime(WarmUpLoad load, WarmUpLoad closedLoop) throws InterruptedException {
    double share = limits.min().equals(limits.max()) ? PRIMING_SHARE : 1;
    cold = !run(load.primedBy(closedLoop), Math.round(share * limits.max().toMillis()));
  }

  /** Whether the JVMs have run the operations that get their code compiled. */
  public boolean hasRunEnough() {
    return operationsNeeded <= 0;
  }

  /** {@link #prime}, then {@link #apply}. */
  public WarmUpCurve primeAndApply(WarmUpLoad load, WarmUpLoad closedLoop)
      throws InterruptedException {
    prime(load, closedLoop);
    return apply(load);
  }

  /** A short warm-up with a curve of its own, for another load on the same JVMs. */
  public WarmUp forFurtherShape() {
    WarmUp further = new WarmUp(limits.forFurtherShape(), compilationMs, clock);
    further.cold = cold;
    further.operationsNeeded = operationsNeeded;
    var unused = compilationMs.getAsLong();
    return further;
  }

  /**
   * Needs fewer operations, because every cold JVM has its compilation thresholds multiplied by
   * this factor. Call it before {@link #continueFrom} and before any load.
   */
  public void scaleThresholds(double factor) {
    thresholdScaling = factor;
    operationsNeeded = Math.round(factor * FIRST_LOAD_OPERATIONS);
  }

  /**
   * Ends once the JVMs have run enough operations, without waiting for the compilers to fall quiet.
   * Their last bursts disturb a tail percentile, but hardly a median.
   */
  public void endByCount() {
    countsOnly = true;
  }

  /**
   * Counts the operations of an earlier warm-up, which ran in the same JVMs and roles but on other
   * nodes. All stages and conditions still apply. Call it before any load.
   */
  public void continueFrom(WarmUp earlier) {
    operationsNeeded =
        Math.max(earlier.operationsNeeded, Math.round(thresholdScaling * RENEWED_NODES_OPERATIONS));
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
    // An open loop returns with its last operation, which may be early in the window.
    clock.parkUntil(startNs + length.toNanos());
    long compiledMs = compilationMs.getAsLong();
    long lengthMs = (clock.nowNs() - startNs) / 1_000_000;
    return new Window(load.name(), lengthMs, sample.operations(), sample.p50Ns(), compiledMs);
  }
}
