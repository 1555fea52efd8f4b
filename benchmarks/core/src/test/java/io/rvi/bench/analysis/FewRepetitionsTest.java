package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Interval;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how often confidence intervals from few repetitions contain the true value. */
class FewRepetitionsTest {
  private static final int RUNS = 200;
  private static final long COVERED_MIN = 184;
  private final Random random = new Random(1);

  private double[] clusters(int count) {
    return DoubleStream.generate(() -> Math.exp(0.2 * random.nextGaussian()))
        .limit(count)
        .toArray();
  }

  private static boolean containsOne(Interval interval) {
    return interval.low() <= 1 && interval.high() >= 1;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 6})
  void shouldContainOneForEqualBackends(int repetitions) {
    assertThat(
            IntStream.range(0, RUNS)
                .mapToObj(
                    run ->
                        FewRepetitions.compare(clusters(repetitions), clusters(repetitions), run))
                .filter(comparison -> containsOne(comparison.ratio()))
                .count())
        .isGreaterThanOrEqualTo(COVERED_MIN);
  }

  @Test
  void shouldWidenTheBootstrapOnlyBelowTenRepetitions() {
    double[] six = clusters(6);
    double[] ten = clusters(10);

    assertThat(FewRepetitions.bootstrap(1, 6).median(six).high())
        .isGreaterThan(new Bootstrap(1).median(six).high());
    assertThat(FewRepetitions.bootstrap(1, 10).median(ten)).isEqualTo(new Bootstrap(1).median(ten));
  }
}
