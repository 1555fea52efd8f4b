package io.rvi.bench.load;

import io.rvi.bench.load.WarmUpCurve.Window;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Decides whether a warm-up curve has reached a steady state. The curve is a series of time
 * windows, each with its median latency and compilation time. Flat latency alone does not prove a
 * steady state, because latency stays on a plateau while the C2 JIT compiler works through its
 * queue, and then falls again.
 */
public final class SteadyState {
  /**
   * The limit on the fraction of time that a JVM spends compiling. It applies to the median over
   * the latest windows. It is not zero, because rarely used methods keep reaching their compilation
   * thresholds, which causes isolated bursts of compilation.
   */
  private static final double COMPILATION_SHARE_MAX = 0.10;

  /**
   * Latency counts as still falling if the median of the latest span (a group of consecutive
   * windows) is below this fraction of the median of the previous span.
   */
  private static final double FALLING_BELOW = 0.9;

  /**
   * The minimum number of windows per span, so that one disturbed window does not move the median.
   */
  private static final int SPAN_MIN = 4;

  /**
   * The number of spans into which the curve is divided. Spans thus get longer as the curve grows,
   * which is needed because slower warm-ups have longer plateaus.
   */
  private static final int SPANS = 12;

  private SteadyState() {}

  /**
   * Whether a curve ends in a steady state.
   *
   * @param first the index of the first window in which the current kind of load ran
   */
  static boolean isReached(List<Window> windows, int first) {
    int end = windows.size();
    int span = span(windows);
    if (end - first < 2 * span
        || windows.subList(end - 2 * span, end).stream().anyMatch(w -> w.operations() == 0)) {
      return false;
    }
    double previous = median(windows.subList(end - 2 * span, end - span), Window::p50Ns);
    double latest = median(windows.subList(end - span, end), Window::p50Ns);
    return latest >= FALLING_BELOW * previous && isCompilationQuiet(windows);
  }

  /** Whether JIT compilation has subsided in every JVM during the latest span of windows. */
  public static boolean isCompilationQuiet(List<Window> windows) {
    List<Window> latest =
        windows.subList(Math.max(0, windows.size() - span(windows)), windows.size());
    return !latest.isEmpty()
        && median(latest, w -> (double) w.compilationMs() / w.lengthMs()) < COMPILATION_SHARE_MAX;
  }

  private static int span(List<Window> windows) {
    return Math.max(SPAN_MIN, windows.size() / SPANS);
  }

  private static double median(List<Window> windows, ToDoubleFunction<Window> value) {
    double[] sorted = windows.stream().mapToDouble(value).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0;
  }
}
