package io.rvi.bench.internal.report;

import io.rvi.bench.result.CitedFigure;
import java.util.List;

/**
 * A figure with what its experiment knows about it. {@link Measurement} makes these.
 *
 * @param meaning one sentence that says what it is
 * @param size the observations that entered its value
 */
public record Described(CitedFigure figure, String meaning, Measurement measurement, long size) {
  /** Checks that the meaning is given. */
  public Described {
    if (meaning.isBlank()) {
      throw new IllegalArgumentException(figure.id() + " needs a sentence that says what it is");
    }
  }

  /** The figures alone. */
  public static List<CitedFigure> figures(List<Described> described) {
    return described.stream().map(Described::figure).toList();
  }
}
