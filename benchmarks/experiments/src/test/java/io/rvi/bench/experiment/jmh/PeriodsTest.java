package io.rvi.bench.experiment.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.testing.Checkout;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the intervals of two forks against a published run of five independent ones. */
@Tag("slow")
final class PeriodsTest {
  private static final RunData PUBLISHED =
      new RunData(
          Plans.of(
              "test",
              1,
              1,
              LoadSpec.builder(1).measured(Duration.ofSeconds(1)).lossRecords(0).build(),
              List.of(),
              null),
          new Findings(List.of(), List.of(), List.of(), true),
          Checkout.bundle("20270105T030906Z-b1f405a8"));

  private static final JmhEntry ENTRY = JmhResults.of(PUBLISHED).entries().get(0);
  private static final List<StoredFork> FORKS = StoredFork.all(PUBLISHED, ENTRY);
  private static final Cell CELL = ENTRY.combination().cells().get(0);

  @ParameterizedTest
  @CsvSource({"p50", "p50.against-", "floor.p50"})
  void shouldCoverTheResultOfTheOtherForks(String name) {
    List<Boolean> covered = new ArrayList<>();
    for (Score score : ENTRY.scores()) {
      if (score.main().against() == null ? score.main().name().equals(name) : name.endsWith("-")) {
        double[] values = score.values().stream().mapToDouble(fork -> fork.get(0)).toArray();
        pairs().forEach(pair -> covered.add(covers(pair, score.cell(), score.main(), values)));
      }
    }

    assertThat(covered).hasSizeGreaterThan(50);
    // The other forks' mean has an error too, so even an exact 95% interval covers only about 90%.
    assertThat(covered.stream().filter(one -> one).count())
        .isGreaterThan(covered.size() * 85L / 100);
  }

  @Test
  void shouldCoverTheTailOfTheOtherForks() {
    List<Boolean> covered = new ArrayList<>();
    for (Cell cell : ENTRY.combination().cells()) {
      for (List<Integer> pair : pairs().toList()) {
        Figure two = of(pair, cell, MainFigure.P99, tail(cell, pair.stream()));
        Stream<Integer> others =
            IntStream.range(0, FORKS.size()).boxed().filter(i -> !pair.contains(i));
        covered.add(contains(two, tail(cell, others)));
      }
    }

    assertThat(covered.stream().filter(one -> one).count())
        .isGreaterThan(covered.size() * 85L / 100);
  }

  @Test
  void shouldCountThePeriodsOfTwoForksButNotOfOne() {
    Figure one = Figure.of(1, "ms", 1);

    assertThat(of(List.of(0, 1), CELL, MainFigure.P50, 1).forks()).isEqualTo(6);
    assertThat(new Periods(FORKS.subList(0, 1)).applyTo(one, CELL, MainFigure.P50)).isEqualTo(one);
  }

  @Test
  void shouldLeaveAFigureThatLacksAForkOrIsOnlyABound() {
    Periods periods = new Periods(FORKS.subList(0, 2));

    for (Figure figure : List.of(Figure.of(1, "ms", 1), Figure.atLeast(1, "ms", 2))) {
      assertThat(periods.applyTo(figure, CELL, MainFigure.P99)).isEqualTo(figure);
    }
  }

  @Test
  void shouldNotDivideFiveForksOrThoseOfEarlierRules() {
    JmhEntry earlier = new JmhEntry(ENTRY.combination(), ENTRY.json(), "", new Rules(20));

    assertThat(Periods.of(PUBLISHED, earlier)).isEqualTo(Periods.NONE);
    assertThat(new Rules(19).dividesFewForks()).isFalse();
  }

  private static Stream<List<Integer>> pairs() {
    return IntStream.range(0, FORKS.size())
        .boxed()
        .flatMap(first -> IntStream.range(0, first).mapToObj(second -> List.of(first, second)));
  }

  private static boolean covers(List<Integer> pair, Cell cell, MainFigure main, double[] values) {
    double own = pair.stream().mapToDouble(i -> values[i]).average().orElseThrow();
    double others =
        IntStream.range(0, values.length)
            .filter(i -> !pair.contains(i))
            .mapToDouble(i -> values[i])
            .average()
            .orElseThrow();
    return contains(of(pair, cell, main, own), others);
  }

  private static double tail(Cell cell, Stream<Integer> forks) {
    return (double)
        SliceMarks.tailNs(
            SliceMarks.of(forks.flatMap(i -> FORKS.get(i).loads(cell.name())).toList()).stream()
                .flatMap(slices -> slices.each().stream())
                .toList(),
            0.99);
  }

  private static Figure of(List<Integer> forks, Cell cell, MainFigure main, double value) {
    return new Periods(forks.stream().map(FORKS::get).toList())
        .applyTo(Figure.of(value, "ms", forks.size()), cell, main);
  }

  private static boolean contains(Figure figure, double value) {
    return Objects.requireNonNull(figure.low()) <= value
        && value <= Objects.requireNonNull(figure.high());
  }
}
