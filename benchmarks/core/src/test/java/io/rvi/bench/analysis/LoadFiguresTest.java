package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.api.ErrorCode;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the intervals of medians that are computed from few repetitions. */
final class LoadFiguresTest {
  private static final LoadFigures FROM_FIVE = new LoadFigures(1, true, 5);

  private static Figure median(LoadFigures rules, List<Double> values) {
    return rules.median(values, value -> value, "ms");
  }

  @Test
  void shouldUseStudentForFiveAndRanksFromSix() {
    List<Double> values = List.of(1.0, 2.0, 4.0, 8.0, 16.0, 32.0);
    Figure five = median(FROM_FIVE, values.subList(0, 5));

    // The interval is 2^(2 -/+ 2.776 * sqrt(2.5 / 5)).
    assertThat(five.value()).isEqualTo(4);
    assertThat(five.low()).isCloseTo(1.026, within(0.001));
    assertThat(five.high()).isCloseTo(15.598, within(0.001));
    assertThat(median(FROM_FIVE, values))
        .isEqualTo(
            new Figure(6.0, "ms", 1.0, 32.0, false, 6, "").withIntervalKind(IntervalKind.RANGE));
    assertThat(median(FROM_FIVE, values.subList(0, 4))).isEqualTo(Figure.of(3, "ms", 4));
    assertThat(median(new LoadFigures(1, true, 6), values.subList(0, 5)))
        .isEqualTo(Figure.of(4, "ms", 5));
  }

  @ParameterizedTest
  @CsvSource({"5, CONFIDENCE", "6, RANGE", "8, RANGE", "9, CONFIDENCE", "12, CONFIDENCE"})
  void shouldCallTheExtremesOfRepetitionsARange(int count, IntervalKind kind) {
    List<Double> values = IntStream.rangeClosed(1, count).asDoubleStream().boxed().toList();

    assertThat(median(FROM_FIVE, values).intervalKind()).isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource({
    "5, 2, RANGE",
    "5, 5, RANGE",
    "13, 2, MEASURED_CLUSTERS",
    "20, 4, MEASURED_CLUSTERS",
    "20, 5, CONFIDENCE"
  })
  void shouldSayWhatTheIntervalOfTrialsCovers(int trials, int clusters, IntervalKind kind) {
    double[][] values =
        IntStream.range(0, clusters)
            .mapToObj(
                cluster ->
                    IntStream.range(0, trials)
                        .filter(i -> i % clusters == cluster)
                        .asDoubleStream()
                        .toArray())
            .toArray(double[][]::new);

    assertThat(LoadFigures.medianOfTrials(values, 1, "ms").intervalKind()).isEqualTo(kind);
  }

  @ParameterizedTest
  @CsvSource({"true, 1.0", "false,"})
  void shouldReportNoFigureOfALoadThatWasRefused(boolean atFullSpeed, @Nullable Double p50Ms) {
    Percentile time = new Percentile(0.5, 1_000_000, false, true, 1_000);
    OutcomeCounts none = new OutcomeCounts(Map.of());
    LoadFinding.Refusal refusal = new LoadFinding.Refusal(ErrorCode.STORAGE, "full", atFullSpeed);
    LoadFinding measured =
        LoadFinding.builder(time, time, time)
            .targetPerSecond(100)
            .achievedPerSecond(100)
            .serviceP50Ns(1)
            .latenessP99Ns(1)
            .counts(none)
            .throughputPerSecond(5_000)
            .throughputCounts(none)
            .refusal(refusal)
            .build();
    List<LoadFinding> loads = List.of(atFullSpeed ? measured : measured.stoppedBy(refusal));

    assertThat(FROM_FIVE.percentile(loads, LoadFinding::p50).value()).isEqualTo(p50Ms);
    assertThat(FROM_FIVE.throughput(loads))
        .isEqualTo(Figure.missing("records/s", "the backend refused appends"));
  }

  @Test
  void shouldTakeValuesThatHaveNoLogarithm() {
    Figure figure = median(FROM_FIVE, List.of(-2.0, -1.0, 0.0, 1.0, 2.0));

    assertThat(figure.low()).isCloseTo(-1.963, within(0.001));
    assertThat(figure.high()).isCloseTo(1.963, within(0.001));
  }

  @Test
  @Tag("slow")
  void shouldHoldTheMedianOfRecordedRepetitionsInNineOfTenDrawsOfFive() throws IOException {
    Findings recorded =
        RunFiles.read(
            Files.readString(
                Checkout.bundle("20261226T083233Z-a03e4f2d").resolve("raw/findings.json")),
            Findings.class);
    Random random = new Random(49);
    List<Boolean> held = new ArrayList<>();
    for (String cell : recorded.cells().stream().map(CellFinding::cell).distinct().toList()) {
      double[] all =
          recorded.loads(cell).stream().mapToDouble(load -> load.p50().valueNs()).toArray();
      for (int draw = 0; draw < 200 && all.length > 0; draw++) {
        double[] five = random.ints(5, 0, all.length).mapToDouble(i -> all[i]).toArray();
        Interval interval = FewRepetitions.median(five, StatUtils.percentile(five, 50));
        double truth = StatUtils.percentile(all, 50);
        held.add(interval.low() <= truth && truth <= interval.high());
      }
    }

    assertThat(held).hasSize(4_000);
    assertThat(Collections.frequency(held, true)).isGreaterThan(3_600);
  }
}
