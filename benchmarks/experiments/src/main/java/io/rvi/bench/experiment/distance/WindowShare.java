package io.rvi.bench.experiment.distance;

import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.figure.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The share of a faster backend's lead that disappears when the slower design gets matched windows.
 * A window limits the data in flight, and matched windows are widened by the same rule for every
 * backend. The slower design runs once with its configured windows and once with matched ones.
 * Nothing else differs between these two clusters, so the windows alone cause this share. The rest
 * of the lead may come from any other difference between the backends.
 *
 * @param figure in percent; above 100 if the design overtakes the faster one
 */
record WindowShare(DistanceFigures behind, DistanceFigures ahead, Figure figure) {
  /**
   * The smallest relative lead for which a share is reported. For a smaller lead, the share would
   * mostly be noise.
   */
  private static final double LEAD_MIN = 0.1;

  /**
   * Returns a share for each pair of a design and a faster backend. The design must also have run
   * with matched windows, and the backend must have been faster in every repetition.
   */
  static List<WindowShare> of(List<DistanceFigures> rows) {
    List<DistanceFigures> measured =
        rows.stream().filter(row -> row.p50().value() != null).toList();
    List<WindowShare> shares = new ArrayList<>();
    for (DistanceFigures matched : measured) {
      List<DistanceFigures> configured =
          measured.stream()
              .filter(row -> row.windows() == Windows.CONFIGURED && matched.isCounterpart(row))
              .toList();
      for (DistanceFigures behind : configured) {
        if (behind.design().with(Windows.MATCHED).equals(matched.design())) {
          configured.stream()
              .filter(ahead -> !ahead.cell().backend().equals(behind.cell().backend()))
              .forEach(ahead -> of(behind, matched, ahead).ifPresent(shares::add));
        }
      }
    }
    return shares;
  }

  private static Optional<WindowShare> of(
      DistanceFigures behind, DistanceFigures matched, DistanceFigures ahead) {
    List<Repetition> repetitions = new ArrayList<>();
    for (Series own : behind.medians()) {
      for (Series wide : beside(own, matched)) {
        beside(own, ahead).forEach(other -> repetitions.add(new Repetition(own, wide, other)));
      }
    }
    // Also require a lead in the overall medians. A lead that shows only within rounds would
    // contradict the medians printed next to the share.
    boolean leadsOverall = ms(behind) - ms(ahead) >= LEAD_MIN * ms(ahead);
    if (!leadsOverall
        || repetitions.isEmpty()
        || !repetitions.stream().allMatch(Repetition::showsLead)) {
      return Optional.empty();
    }
    Figure figure =
        new LoadFigures(behind.run().plan())
            .median(repetitions, Repetition::percent, "%")
            .withMarks(
                Stream.of(behind, matched, ahead)
                    .flatMap(row -> row.p50().marks().stream())
                    .distinct()
                    .toList());
    return Optional.of(new WindowShare(behind, ahead, figure));
  }

  private static double ms(DistanceFigures row) {
    return Objects.requireNonNull(row.p50().value());
  }

  private static List<Series> beside(Series own, DistanceFigures row) {
    return row.medians().stream()
        .filter(one -> one.fork() == own.fork() && one.set() == own.set())
        .toList();
  }

  /**
   * The slice medians of the three loads in one repetition. Differences are computed within each
   * round, where all three loads see the same host conditions.
   */
  private record Repetition(Series behind, Series matched, Series ahead) {
    boolean showsLead() {
      boolean hasEveryMedian =
          Stream.of(behind, matched, ahead)
              .flatMap(series -> series.values().stream())
              .allMatch(ns -> ns > 0 && Double.isFinite(ns));
      return hasEveryMedian && gap(ahead) >= LEAD_MIN * median(ahead.values()::get);
    }

    double percent() {
      return 100 * gap(matched) / gap(ahead);
    }

    private double gap(Series other) {
      return median(round -> behind.values().get(round) - other.values().get(round));
    }

    private double median(IntToDoubleFunction ofRound) {
      return StatUtils.percentile(
          IntStream.range(0, behind.values().size()).mapToDouble(ofRound).toArray(), 50);
    }
  }
}
