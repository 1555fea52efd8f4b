package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.PairedRatio.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the interval coverage and statistical power of paired ratios, using seeded series from a
 * simulated noisy host.
 */
final class PairedRatioTest {
  private static final int RUNS = 500;
  private static final int ROUNDS = 30;

  @Test
  void shouldContainOneForABackendAgainstItself() {
    assertThat(runs(6, 1).filter(ratio -> low(ratio) <= 1 && high(ratio) >= 1).count())
        .isBetween(RUNS * 92L / 100, RUNS * 98L / 100);
  }

  @Test
  void shouldDetectASlowdownOfFifteenPercent() {
    assertThat(runs(6, 1.15).filter(ratio -> low(ratio) > 1).count())
        .isGreaterThan(RUNS * 95L / 100);
  }

  @Test
  void shouldGiveAnIntervalAcrossRepetitionsFromFiveAndLabelTheOneWithinARun() {
    assertThat(run(new Random(1), 1, 3))
        .matches(PairedRatio::isWithinRun)
        .matches(ratio -> low(ratio) > 2 && high(ratio) < 4);
    assertThat(run(new Random(1), 4, 3).figure().low()).isNull();
    assertThat(run(new Random(1), 5, 3)).matches(ratio -> !ratio.isWithinRun() && low(ratio) > 2);
  }

  @Test
  void shouldMatchAStudentIntervalOfLogarithms() {
    List<Series> over =
        IntStream.range(0, 5)
            .mapToObj(fork -> new Series(fork, 0, List.of(Math.exp(fork))))
            .toList();
    List<Series> under =
        IntStream.range(0, 5).mapToObj(fork -> new Series(fork, 0, List.of(1.0))).toList();

    // The mean is 2, its standard error is sqrt(0.5), and t is 2.776 for four degrees of freedom.
    assertThat(Math.log(high(PairedRatio.of(over, under).orElseThrow()))).isBetween(3.962, 3.964);
  }

  @Test
  void shouldPairOnlyLoadsThatWereAliveTogetherAndDidNotFail() {
    List<Series> one = List.of(new Series(0, 0, List.of(2.0, 0.0, 2.0)));

    assertThat(
            PairedRatio.of(one, List.of(new Series(0, 0, List.of(1.0, 1.0, 1.0))))
                .orElseThrow()
                .figure()
                .value())
        .isEqualTo(2);
    assertThat(PairedRatio.of(one, List.of(new Series(1, 0, List.of(1.0))))).isEmpty();
    assertThat(PairedRatio.of(one, List.of(new Series(0, 1, List.of(1.0))))).isEmpty();
    assertThat(PairedRatio.of(one, List.of(new Series(0, 0, List.of(Double.POSITIVE_INFINITY)))))
        .isEmpty();
  }

  private static Stream<PairedRatio> runs(int repetitions, double factor) {
    Random random = new Random(43);
    return IntStream.range(0, RUNS).mapToObj(i -> run(random, repetitions, factor));
  }

  private static PairedRatio run(Random random, int repetitions, double factor) {
    List<Series> over = new ArrayList<>();
    List<Series> under = new ArrayList<>();
    for (int fork = 0; fork < repetitions; fork++) {
      NoisyHost host = new NoisyHost(random, ROUNDS);
      Series.of(fork, host.load(round -> factor)).forEach(over::add);
      Series.of(fork, host.load(round -> 1)).forEach(under::add);
    }
    return PairedRatio.of(over, under).orElseThrow();
  }

  private static double low(PairedRatio ratio) {
    return Objects.requireNonNull(ratio.figure().low());
  }

  private static double high(PairedRatio ratio) {
    return Objects.requireNonNull(ratio.figure().high());
  }
}
