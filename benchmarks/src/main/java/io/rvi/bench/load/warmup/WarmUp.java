package io.rvi.bench.load.warmup;

import io.rvi.bench.load.LoadClock;
import io.rvi.bench.load.warmup.WarmUpCurve.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** One warm-up: applies load shapes in turn, each until it is steady, within common limits. */
public final class WarmUp {
  private static final long WINDOW_MS = 1_000;

  /** After so many windows in a row without a success, the log is down and will not warm up. */
  private static final int EMPTY_WINDOWS_MAX = 5;

  private final WarmUpLimits limits;
  private final LongSupplier compilationMs;
  private final LoadClock clock;
  private final List<Window> windows = new ArrayList<>();
  private long elapsedMs;
  private int emptyWindows;
  private boolean steady;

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
    int first = windows.size();
    // A load that gets no time was not warmed. A fixed warm-up is all spent on its first load, so
    // that one's outcome stands.
    steady &= limits.min().equals(limits.max());
    while (elapsedMs < limits.max().toMillis() && emptyWindows < EMPTY_WINDOWS_MAX) {
      Window window = run(load, Math.min(WINDOW_MS, limits.max().toMillis() - elapsedMs));
      windows.add(window);
      elapsedMs += window.lengthMs();
      emptyWindows = window.operations() == 0 ? emptyWindows + 1 : 0;
      steady = SteadyState.isReached(windows.subList(first, windows.size()));
      if (steady && elapsedMs >= limits.min().toMillis()) {
        break;
      }
    }
    return new WarmUpCurve(windows, steady);
  }

  /** Applies a load to cold JVMs: first {@linkplain WarmUpLoad#primedBy primed}, then alone. */
  public WarmUpCurve primeAndApply(WarmUpLoad load, WarmUpLoad closedLoop)
      throws InterruptedException {
    var unused = apply(load.primedBy(closedLoop));
    return apply(load);
  }

  private Window run(WarmUpLoad load, long wantedMs) throws InterruptedException {
    long startNs = clock.nowNs();
    // Only a warm-up shorter than one window has a short one: a sliver would see no operation.
    Duration length = Duration.ofMillis(windows.isEmpty() ? wantedMs : WINDOW_MS);
    WarmUpLoad.Sample sample = load.driver().run(length);
    long compiledMs = compilationMs.getAsLong();
    long lengthMs = Math.max(length.toMillis(), (clock.nowNs() - startNs) / 1_000_000);
    return new Window(load.name(), lengthMs, sample.operations(), sample.p50Ns(), compiledMs);
  }
}
