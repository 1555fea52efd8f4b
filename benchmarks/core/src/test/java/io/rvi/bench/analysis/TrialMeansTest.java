package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.bench.figure.Figure;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.IntervalKind;
import java.util.Objects;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the intervals of means that are computed from few trials. */
class TrialMeansTest {

  private static final TrialMeans WIDENED = new TrialMeans(1, true);
  private static final TrialMeans RESAMPLED = new TrialMeans(1, false);
  private static final int RUNS = 2_000;
  private static final double TRUE_MS = 700;
  private static final double NOISE_MS = 50;

  private final Random random = new Random(1);

  /**
   * Checks the coverage percentages that the manual states. Combining these intervals with the
   * bootstrap can only increase their coverage.
   */
  @ParameterizedTest
  @CsvSource({
    "3 2, 0, 95",
    "3 2, 0.5, 83",
    "7 6, 0, 94",
    "7 6, 0.5, 64",
    "6 6 6 6 6, 0, 98",
    "6 6 6 6 6, 0.5, 96",
    "9 9 4 4 4, 0.5, 94"
  })
  void shouldCoverTheMeanUnlessFewClustersDiffer(String sizes, double shareBetween, int percent) {
    long covered =
        Stream.generate(() -> clusters(sizes, shareBetween))
            .limit(RUNS)
            .filter(run -> Math.abs(mean(run) - TRUE_MS) <= TrialMeans.margin(run))
            .count();

    assertThat(100.0 * covered / RUNS).isCloseTo(percent, within(0.5));
  }

  @Test
  void shouldCoverTheMeanOfFiveTrialsWhereTheBootstrapDoesNot() {
    int widened = 0;
    int resampled = 0;
    for (int run = 0; run < 200; run++) {
      double[][] clusters = clusters("3 2", 0);
      widened += covers(WIDENED.mean(clusters)) ? 1 : 0;
      resampled += covers(RESAMPLED.mean(clusters)) ? 1 : 0;
    }

    assertThat(widened).isGreaterThanOrEqualTo(186);
    assertThat(resampled).isLessThan(180);
  }

  @Test
  void shouldExtendTheBootstrapToStudentsIntervalAndSayWhatItCovers() {
    double[][] clusters = {{10, 30, 50}, {20, 40}};

    // 30 -/+ 2.776 * sqrt(250 / 5)
    assertThat(WIDENED.mean(clusters))
        .isEqualTo(
            new Figure(30.0, "ms", 10.3676, 49.6324, false, 5, "")
                .withIntervalKind(IntervalKind.MEASURED_CLUSTERS));
    assertThat(RESAMPLED.mean(clusters).intervalKind()).isEqualTo(IntervalKind.TOO_NARROW);
    assertThat(WIDENED.mean(clusters("2 2 2 2 2", 0)).intervalKind())
        .isEqualTo(IntervalKind.CONFIDENCE);
    assertThat(WIDENED.mean(new double[][] {{10, 30}, {20, 40}})).isEqualTo(Figure.of(25, "ms", 4));
  }

  @Test
  void shouldReachBelowZeroOnlyIfATrialDoes() {
    assertThat(WIDENED.mean(new double[][] {{1, 1, 90}, {1, 1}}).low()).isZero();
    assertThat(WIDENED.mean(new double[][] {{-1, 1, 90}, {1, 1}}).low()).isLessThan(-1);
  }

  @Test
  void shouldWidenARatioAndInvertItWithItsTerms() {
    double[][] longer = {{700, 800, 900}, {750, 850}};
    double[][] shorter = {{300, 400, 500}, {350, 450}};

    Interval ratio = WIDENED.ratio(longer, shorter);

    assertThat(ratio.low()).isLessThan(RESAMPLED.ratio(longer, shorter).low()).isGreaterThan(1);
    assertThat(WIDENED.ratio(shorter, longer).high()).isCloseTo(1 / ratio.low(), within(1e-5));
  }

  private static boolean covers(Figure mean) {
    return Objects.requireNonNull(mean.low()) <= TRUE_MS
        && TRUE_MS <= Objects.requireNonNull(mean.high());
  }

  private static double mean(double[][] clusters) {
    return Stream.of(clusters).flatMapToDouble(DoubleStream::of).average().orElseThrow();
  }

  /**
   * Returns normally distributed trials. The fraction {@code shareBetween} of the variance is
   * common to all trials of a cluster.
   */
  private double[][] clusters(String sizes, double shareBetween) {
    return Stream.of(sizes.split(" ", -1))
        .map(
            size -> {
              double own = TRUE_MS + noise(shareBetween);
              return DoubleStream.generate(() -> own + noise(1 - shareBetween))
                  .limit(Integer.parseInt(size))
                  .toArray();
            })
        .toArray(double[][]::new);
  }

  private double noise(double share) {
    return NOISE_MS * Math.sqrt(share) * random.nextGaussian();
  }
}
