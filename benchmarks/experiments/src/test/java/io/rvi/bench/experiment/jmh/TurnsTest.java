package io.rvi.bench.experiment.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.TailOfTurns;
import io.rvi.bench.bundle.OperationLines;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices.Slice;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the intervals of two forks against the other three of a published run, whose host drifted
 * by a factor of 1.7. The other forks have an error too, so an exact 95% interval covers about 87%.
 */
@Tag("slow")
final class TurnsTest {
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
          Checkout.bundle("20270108T153130Z-fdb85211"));

  private static final JmhEntry ENTRY = JmhResults.of(PUBLISHED).entries().get(0);
  private static final List<StoredFork> FORKS = StoredFork.all(PUBLISHED, ENTRY);
  private static final int HALF_TURNS = 16;

  @ParameterizedTest
  @CsvSource({"p50, 200", "floor.p50, 200", "ratio, 320"})
  void shouldCoverTheMeanOfTheOtherForks(String name, int pairs) {
    List<Boolean> covered = new ArrayList<>();
    for (Score score : ENTRY.scores()) {
      if (name.equals(score.main().against() == null ? score.main().name() : "ratio")) {
        pairs().forEach(pair -> covered.add(covers(score, pair)));
      }
    }

    assertThat(covered).hasSize(pairs);
    assertThat(covered.stream().filter(one -> one).count()).isGreaterThan(pairs * 85L / 100);
  }

  @Test
  void shouldCoverTheP99OfTheOtherForks() throws IOException {
    int covered = 0;
    for (Cell cell : ENTRY.combination().cells()) {
      List<List<Slice>> turns = new ArrayList<>();
      for (int fork = 0; fork < FORKS.size(); fork++) {
        turns.add(halfTurns(cell, fork));
      }
      for (List<Integer> pair : pairs()) {
        TailOfTurns.Bounds two = new TailOfTurns(pick(turns, pair)).bounds();
        long othersNs = new TailOfTurns(pick(turns, others(pair))).valueNs();
        assertThat(two.highNs()).isNotEqualTo(TailOfTurns.FAILED);
        covered += two.lowNs() <= othersNs && othersNs <= two.highNs() ? 1 : 0;
      }
    }

    assertThat(covered).isGreaterThan(200 * 85 / 100);
  }

  @Test
  void shouldCountTheTurnsOfEveryFigureButLeaveOneForkAlone() {
    Score median = ENTRY.scores().get(0);
    Figure one = Figure.of(1, "ms", 1);

    assertThat(ENTRY.scores())
        .allMatch(score -> score.sampleUnit() == Sample.Unit.TURN && score.figure().forks() == 40);
    assertThat(PooledTail.of(PUBLISHED)).isEmpty();
    assertThat(
            Turns.of(PUBLISHED, FORKS.subList(0, 1))
                .applyTo(one, List.of(List.of(1.0)), median.cell(), median.main()))
        .isEqualTo(one);
  }

  @Test
  void shouldReportTheExactP99OfAllForks() {
    for (Cell cell : ENTRY.combination().cells()) {
      List<Long> slowestNs =
          FORKS.stream()
              .flatMap(fork -> fork.loads(cell.name()))
              .flatMap(load -> Objects.requireNonNull(load.slowest()).responseNs().stream())
              .sorted(Comparator.reverseOrder())
              .toList();

      // Of 3,000 appends, 30 are slower than the p99.
      assertThat(ENTRY.turns().p99(cell, MainFigure.P99).orElseThrow().figure().value())
          .isEqualTo(PairedRatio.rounded(slowestNs.get(30) / 1e6));
    }
  }

  /** Two of these forks have too few whole turns for an upper bound. */
  private static List<Slice> halfTurns(Cell cell, int fork) throws IOException {
    Combination combination = ENTRY.combination();
    String file =
        "raw/jmh/%s/f0%d/%s/latency.csv.gz"
            .formatted(
                Combination.directory(combination.benchmark(), combination.params()),
                fork,
                cell.name());
    long warmUpNs = FORKS.get(fork).plan().loadSpec().warmUp().toNanos();
    LongStream.Builder measured = LongStream.builder();
    OperationLines.read(
        PUBLISHED.path(file),
        line -> {
          if (line.intendedNs() >= warmUpNs) {
            measured.add(line.endedNs() - line.intendedNs());
          }
        });
    long[] all = measured.build().toArray();
    return IntStream.range(0, HALF_TURNS)
        .mapToObj(
            i ->
                Arrays.copyOfRange(
                    all, all.length * i / HALF_TURNS, all.length * (i + 1) / HALF_TURNS))
        .map(SliceMarks::slice)
        .toList();
  }

  private static boolean covers(Score score, List<Integer> pair) {
    List<List<Double>> own = pick(score.values(), pair);
    Figure two =
        Turns.of(PUBLISHED, pick(FORKS, pair))
            .applyTo(Figure.of(mean(own), "ms", 2), own, score.cell(), score.main());
    double others = mean(pick(score.values(), others(pair)));
    return Objects.requireNonNull(two.low()) <= others
        && others <= Objects.requireNonNull(two.high());
  }

  private static double mean(List<List<Double>> forks) {
    return forks.stream().mapToDouble(fork -> fork.get(0)).average().orElseThrow();
  }

  private static List<List<Integer>> pairs() {
    return IntStream.range(0, FORKS.size())
        .boxed()
        .flatMap(first -> IntStream.range(0, first).mapToObj(second -> List.of(first, second)))
        .toList();
  }

  private static List<Integer> others(List<Integer> pair) {
    return IntStream.range(0, FORKS.size()).boxed().filter(i -> !pair.contains(i)).toList();
  }

  private static <T> List<T> pick(List<T> all, List<Integer> forks) {
    return forks.stream().map(all::get).toList();
  }
}
