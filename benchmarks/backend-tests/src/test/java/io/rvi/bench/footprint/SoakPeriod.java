package io.rvi.bench.footprint;

import io.rvi.bench.load.Outcome;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/**
 * The measurements of one cluster in one period of a soak test. An append belongs to the period in
 * which it was due.
 */
final class SoakPeriod {
  static final String HEADER =
      "until s  heap MiB: mean   peak  disk MiB: mean   peak   p50 ms    p99 ms  acknowledged"
          + "  refused   failed";

  private static final double MIB = 1 << 20;
  private static final double LEVEL_WITHIN = 0.10;
  private static final double MEDIAN_WITHIN = 0.20;

  private final LongSummaryStatistics heap = new LongSummaryStatistics();
  private final LongSummaryStatistics disk = new LongSummaryStatistics();
  private final Histogram latencyNs = new Histogram(3);
  private long acknowledged;
  private long refused;
  private long failed;

  /** One condition that a soak test checks, and whether it was met. */
  record Check(boolean holds, String text) {
    @Override
    public String toString() {
      return (holds ? "ok      " : "FAILED  ") + text;
    }
  }

  synchronized void heap(long bytes) {
    heap.accept(bytes);
  }

  synchronized void disk(long bytes) {
    disk.accept(bytes);
  }

  synchronized void latency(long nanos) {
    latencyNs.recordValue(nanos);
  }

  synchronized void ended(Outcome outcome) {
    switch (outcome) {
      case COMMITTED -> acknowledged++;
      case NOT_COMMITTED -> refused++;
      default -> failed++;
    }
  }

  synchronized String row(long untilSeconds) {
    return String.format(
        Locale.ROOT,
        "%7d %15.1f %6.1f %15.1f %6.1f %8.2f %9.2f %13d %8d %8d",
        untilSeconds,
        heapMiB(),
        heap.getMax() / MIB,
        disk.getAverage() / MIB,
        diskMiB(),
        medianMs(),
        percentileMs(99),
        acknowledged,
        refused,
        failed);
  }

  /**
   * Returns the mean heap use. The peak is not used, because there are too few samples to catch the
   * top of the heap's sawtooth pattern.
   */
  private synchronized double heapMiB() {
    return heap.getAverage() / MIB;
  }

  /**
   * Returns the peak disk use. The mean is not used: a period covers only a few cycles of the
   * disk's sawtooth pattern, so the mean would depend on where the period begins.
   */
  private synchronized double diskMiB() {
    return disk.getMax() / MIB;
  }

  private synchronized double medianMs() {
    return percentileMs(50);
  }

  private synchronized double percentileMs(double percent) {
    return latencyNs.getTotalCount() == 0
        ? Double.NaN
        : latencyNs.getValueAtPercentile(percent) / 1e6;
  }

  private synchronized long acknowledged() {
    return acknowledged;
  }

  /**
   * Compares the later periods with the second period. The first period is ignored, because it
   * fills the log and warms up the JVMs.
   *
   * @param due the number of appends that were due in all periods
   */
  static List<Check> checks(List<SoakPeriod> all, long due) {
    List<SoakPeriod> later = all.subList(2, all.size());
    List<SoakPeriod> last = all.subList(all.size() - 1, all.size());
    List<Check> checks = new ArrayList<>();
    SoakPeriod second = all.get(1);
    checks.add(compare("mean heap in MiB", SoakPeriod::heapMiB, second, later, LEVEL_WITHIN));
    checks.add(compare("peak disk in MiB", SoakPeriod::diskMiB, second, later, LEVEL_WITHIN));
    checks.add(compare("last median in ms", SoakPeriod::medianMs, second, last, MEDIAN_WITHIN));
    long acknowledged = all.stream().mapToLong(SoakPeriod::acknowledged).sum();
    checks.add(new Check(acknowledged == due, acknowledged + " of " + due + " acknowledged"));
    return checks;
  }

  private static Check compare(
      String what,
      ToDoubleFunction<SoakPeriod> figure,
      SoakPeriod second,
      List<SoakPeriod> others,
      double limit) {
    double base = figure.applyAsDouble(second);
    DoubleSummaryStatistics range = others.stream().mapToDouble(figure).summaryStatistics();
    double low = range.getMin() / base - 1;
    double high = range.getMax() / base - 1;
    return new Check(
        low >= -limit && high <= limit,
        String.format(
            Locale.ROOT,
            "%s: %.2f to %.2f, %+.1f %% to %+.1f %% from the second period's %.2f (limit %.0f %%)",
            what,
            range.getMin(),
            range.getMax(),
            100 * low,
            100 * high,
            base,
            100 * limit));
  }
}
