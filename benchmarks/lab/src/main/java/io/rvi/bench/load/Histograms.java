package io.rvi.bench.load;

import org.HdrHistogram.Histogram;

/** Creates histograms that all have the same range and precision. */
final class Histograms {
  /** Three significant digits, which is a precision of 0.1%. */
  private static final int DIGITS = 3;

  private Histograms() {}

  /**
   * Returns an empty histogram with a resolution of 1 ns. It has no upper limit, so that a long
   * outage cannot cause an error. Setting the lowest discernible value to 1 us would save memory,
   * but would round values to multiples of about half a microsecond.
   */
  static Histogram empty() {
    Histogram histogram = new Histogram(DIGITS);
    histogram.setAutoResize(true);
    return histogram;
  }
}
