package io.rvi.bench.jmh;

import io.rvi.bench.load.WarmUpCurve;
import io.rvi.bench.load.WarmUpLimits;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Converts JMH parameters to warm-up limits, and reports a warm-up in JMH's log and results. */
public final class JmhWarmUp {
  /** The value of {@code warmUpSeconds} that means "warm up until a steady state". */
  public static final int AUTOMATIC = -1;

  public static final int MAX_SECONDS = 480;

  static final String NOT_STEADY = "mark.not-steady";

  private static final int PRINTED_WINDOWS = 12;

  private JmhWarmUp() {}

  /** Returns a fixed warm-up, or one that lasts until the load is steady for {@link #AUTOMATIC}. */
  public static WarmUpLimits limits(int warmUpSeconds) {
    if (warmUpSeconds < AUTOMATIC) {
      throw new IllegalArgumentException(
          "warmUpSeconds must be 0 or more, or -1 to warm until steady, not " + warmUpSeconds);
    }
    return warmUpSeconds == AUTOMATIC
        ? new WarmUpLimits(Duration.ofSeconds(1), Duration.ofSeconds(MAX_SECONDS))
        : WarmUpLimits.fixed(Duration.ofSeconds(warmUpSeconds));
  }

  /**
   * Prints the warm-up curve. Reports how long the warm-up took and whether it reached a steady
   * state.
   */
  static void report(WarmUpCurve curve) {
    print(curve);
    report(curve.seconds(), curve.steady());
  }

  static void report(double seconds, boolean steady) {
    TrialFigures.report("warmup", seconds, "s");
    TrialFigures.count(NOT_STEADY, steady ? 0 : 1, "marked");
  }

  /** Writes the median latency at evenly spaced points of the warm-up to JMH's log. */
  static void print(WarmUpCurve curve) {
    List<WarmUpCurve.Window> windows = curve.windows();
    StringBuilder line =
        new StringBuilder(
            String.format(
                Locale.ROOT,
                "%n# Warm-up: %s after %.0f s; p50 in ms:",
                curve.steady() ? "steady" : "NOT STEADY",
                curve.seconds()));
    for (int i = 0; i < windows.size(); i += 1 + windows.size() / PRINTED_WINDOWS) {
      line.append(String.format(Locale.ROOT, " %.2f", windows.get(i).p50Ns() / 1e6));
    }
    System.out.println(line);
  }
}
