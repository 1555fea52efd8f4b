package io.rvi.bench.report.internal.review;

/** The percentiles of append latency that a review shows. */
enum Percentile {
  P50("p50", "Median"),
  P99("p99", "p99");

  private final String metric;
  private final String title;

  Percentile(String metric, String title) {
    this.metric = metric;
    this.title = title;
  }

  String metric() {
    return metric;
  }

  String title() {
    return title;
  }
}
