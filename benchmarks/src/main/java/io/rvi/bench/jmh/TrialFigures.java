package io.rvi.bench.jmh;

import io.rvi.bench.experiment.jmh.TrialScores;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.Aggregator;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.runner.IterationType;
import org.openjdk.jmh.util.ListStatistics;
import org.openjdk.jmh.util.SingletonStatistics;
import org.openjdk.jmh.util.Statistics;

/**
 * A profiler that adds a trial's own measurements to JMH's secondary results. Each result has a
 * unit and at most one value per measurement iteration. JMH's auxiliary counters are unsuitable
 * because JMH sums them, and a sum of percentiles is meaningless.
 */
public final class TrialFigures implements InternalProfiler {
  /**
   * The values reported in the current iteration. Access is synchronized on the list. The field is
   * static because JMH creates both the profiler and the benchmark, and gives neither a reference
   * to the other. A static field is safe because each fork is a separate process that runs one
   * benchmark at a time.
   */
  private static final List<Reported> REPORTED = new ArrayList<>();

  /**
   * Whether this profiler is attached to JMH. It is not attached if JMH is started from an IDE, for
   * example.
   */
  private static final AtomicBoolean IS_ATTACHED = new AtomicBoolean();

  /** Called reflectively by JMH. */
  public TrialFigures() {}

  /** Reports a secondary result of the current iteration. The value must be finite. */
  static void report(String name, double value, String unit) {
    if (!IS_ATTACHED.get()) {
      System.out.printf(Locale.ROOT, "%n# %s: %.3f %s ", name, value, unit);
      return;
    }
    synchronized (REPORTED) {
      REPORTED.add(new Reported(name, new SingletonStatistics(value), unit));
    }
  }

  /** Reports each of a trial's results, except those without a numeric value. */
  static void report(Map<String, TrialScores.Value> scores) {
    scores.forEach(
        (label, value) -> {
          if (value.number() != null) {
            report(label, value.number(), value.unit());
          }
        });
  }

  /** Reports a time in milliseconds. */
  static void millis(String name, long ns) {
    report(name, ns / 1e6, "ms");
  }

  /** Reports a time in microseconds. */
  static void micros(String name, double ns) {
    report(name, ns / 1e3, "us");
  }

  /** Like {@link #report}, but for a non-negative count. */
  static void count(String name, long count, String unit) {
    report(name, (double) count, unit);
  }

  @Override
  public String getDescription() {
    return "Percentiles, outages and losses as this project's recorder has them";
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
    IS_ATTACHED.set(true);
    synchronized (REPORTED) {
      REPORTED.clear();
    }
  }

  @Override
  public Collection<? extends Result<?>> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    synchronized (REPORTED) {
      return iteration.getType() == IterationType.MEASUREMENT ? List.copyOf(REPORTED) : List.of();
    }
  }

  /**
   * A result whose average includes only the iterations that reported it. With JMH's {@code
   * ScalarResult}, an iteration that did not report the result would count as zero.
   */
  private static final class Reported extends Result<Reported> {
    private static final long serialVersionUID = 1;

    Reported(String name, Statistics values, String unit) {
      super(ResultRole.SECONDARY, name, values, unit, AggregationPolicy.AVG);
    }

    @Override
    protected Aggregator<Reported> getThreadAggregator() {
      return getIterationAggregator();
    }

    @Override
    protected Aggregator<Reported> getIterationAggregator() {
      return results -> {
        double[] scores = results.stream().mapToDouble(Reported::getScore).toArray();
        return new Reported(label, new ListStatistics(scores), unit);
      };
    }
  }
}
