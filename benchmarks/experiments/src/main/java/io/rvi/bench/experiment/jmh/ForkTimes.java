package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.ForkValues;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import tools.jackson.databind.JsonNode;

/**
 * Extracts each fork's latency or throughput. A comparison of two bundles resamples these values in
 * the same way as the repetitions of a run without JMH.
 */
public final class ForkTimes {
  private ForkTimes() {}

  /** Returns the values of each latency and throughput, by figure id. */
  public static Map<FigureId, ForkValues> of(RunData run) {
    Map<FigureId, ForkValues> values = new HashMap<>();
    List<Score> scores = new ArrayList<>(JmhResults.of(run).scores());
    PooledTail.of(run).forEach(tail -> scores.add(tail.score()));
    for (Score score : scores) {
      MainFigure.Kind kind = score.main().kind();
      String unit = score.figure().unit();
      if (kind.isUnderLoad() && !unit.equals("x")) {
        boolean isSaturated = score.figure().marks().contains(Mark.SATURATED);
        values.put(
            score.cited().id(),
            ForkValues.of(
                isSaturated ? DoubleStream.empty() : forks(score),
                unit,
                kind == MainFigure.Kind.RATE));
      }
    }
    return values;
  }

  /**
   * Returns a score's value in each fork. In JMH's sampling mode, the p99 is pooled over the forks
   * and so has only one value. One value cannot be resampled, so a comparison gives no verdict on
   * it, as with a pooled p99 in a run without JMH.
   */
  private static DoubleStream forks(Score score) {
    JsonNode histograms = score.entry().json().at("/primaryMetric/rawDataHistogram");
    if (score.main().equals(MainFigure.P50) && score.values().size() < histograms.size()) {
      return histograms.valueStream().mapToDouble(ForkTimes::median);
    }
    return score.values().stream()
        .mapToDouble(fork -> fork.stream().mapToDouble(one -> one).sum() / fork.size());
  }

  /**
   * Returns the median of one fork in JMH's sampling mode. Each iteration of the fork is a list of
   * (value, count) pairs.
   */
  private static double median(JsonNode fork) {
    List<JsonNode> pairs =
        fork.valueStream()
            .flatMap(JsonNode::valueStream)
            .sorted(Comparator.comparingDouble(pair -> pair.path(0).asDouble()))
            .toList();
    long left = (pairs.stream().mapToLong(pair -> pair.path(1).asLong()).sum() + 1) / 2;
    for (JsonNode pair : pairs) {
      left -= pair.path(1).asLong();
      if (left <= 0) {
        return pair.path(0).asDouble();
      }
    }
    return Double.NaN;
  }
}
