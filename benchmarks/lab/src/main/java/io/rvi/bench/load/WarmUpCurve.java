package io.rvi.bench.load;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The record of one warm-up. Plain data, stored with the measurement that followed it.
 *
 * @param windows in order; empty if there was no warm-up
 * @param steady whether the warm-up ended in a steady state
 */
public record WarmUpCurve(List<Window> windows, boolean steady) {
  public WarmUpCurve {
    windows = List.copyOf(windows);
  }

  /** The length of the whole warm-up. */
  public double seconds() {
    return windows.stream().mapToLong(Window::lengthMs).sum() / 1e3;
  }

  /**
   * Returns a curve with one window per stage, where a stage is all windows of one load shape (a
   * kind of load, such as an open loop). Each merged window has the stage's totals and the median
   * of the stage's last window.
   */
  public WarmUpCurve byStage() {
    Map<String, Window> stages = new LinkedHashMap<>();
    windows.forEach(window -> stages.merge(window.load(), window, Window::followedBy));
    return new WarmUpCurve(List.copyOf(stages.values()), steady);
  }

  /**
   * One time window of warm-up load.
   *
   * @param load the name of the kind of load; latencies are comparable only within one kind
   * @param operations the number of successful operations
   * @param p50Ns their median latency, or 0 if there were none
   * @param compilationMs the most time that any one JVM spent compiling in this window
   */
  public record Window(
      String load, long lengthMs, long operations, long p50Ns, long compilationMs) {
    private Window followedBy(Window next) {
      return new Window(
          load,
          lengthMs + next.lengthMs,
          operations + next.operations,
          next.p50Ns,
          compilationMs + next.compilationMs);
    }
  }
}
