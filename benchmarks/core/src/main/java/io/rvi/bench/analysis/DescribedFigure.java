package io.rvi.bench.analysis;

import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A figure together with its meaning and how it was measured. {@link Measurement} creates
 * instances.
 *
 * @param meaning one sentence that says what the figure is
 * @param size the number of observations that the figure's value is based on
 */
public record DescribedFigure(
    CitedFigure figure, String meaning, Measurement measurement, long size) {
  /** Checks that the meaning is given. */
  public DescribedFigure {
    if (meaning.isBlank()) {
      throw new IllegalArgumentException(figure.id() + " needs a sentence that says what it is");
    }
  }

  /** See {@link Measurement#storedWithout}. */
  public List<Mark> unstoredMarks() {
    return measurement.unstoredMarks;
  }

  /** Returns the figures without their descriptions. */
  public static List<CitedFigure> figures(List<DescribedFigure> described) {
    return described.stream().map(DescribedFigure::figure).toList();
  }

  /**
   * Returns the number of operations behind each pooled percentile that has a value, keyed by
   * figure id.
   */
  public static Map<String, Long> pooled(List<DescribedFigure> described) {
    return described.stream()
        .filter(one -> one.measurement.pooled > 0 && one.figure.value() != null)
        .collect(
            Collectors.toMap(one -> one.figure.id().toString(), one -> one.measurement.pooled));
  }
}
