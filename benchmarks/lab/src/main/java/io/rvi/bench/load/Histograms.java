package io.rvi.bench.load;

import org.HdrHistogram.Histogram;

/** Creates histograms that all have the same range and precision. */
final class Histograms {
  /** Values are kept to 3 digits: within 0.1 %. */
  private static final int DIGITS = 3;

  private Histograms() {}

  /**
   * A histogram from 1 ns up, with no upper limit that could turn a long outage into an error. A
   * lowest value of 1 us would save memory, but give steps of half a microsecond.
   */
  static Histogram empty() {
    Histogram histogram = new Histogram(DIGITS);
    histogram.setAutoResize(true);
    return histogram;
  }
}
