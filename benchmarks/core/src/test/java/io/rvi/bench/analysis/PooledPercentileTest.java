package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.ProcessorUse;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.load.SlowestTimes;
import io.rvi.bench.stats.Bootstrap;
import io.rvi.bench.stats.Interval;
import io.rvi.bench.stats.Mark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares the pooled p99 with the result of sorting all operations. */
final class PooledPercentileTest {
  private static final long SEED = 7;
  private static final LoadFigures RULES = new LoadFigures(SEED, true, 6);
  private static final long FAILED = Long.MAX_VALUE;

  @Test
  void shouldEqualBruteForceWhenOneClusterHasTheWholeTail() {
    List<long[]> forks = forks(12, 250, 100);
    forks.get(3)[249] = FAILED;

    Figure figure = p99(forks, 0);
    Interval expected = new Bootstrap(SEED).ofForks(12, draws -> bruteForceMs(forks, draws));

    assertThat(figure)
        .isEqualTo(
            new Figure(
                expected.estimate(),
                "ms",
                expected.low(),
                expected.high(),
                false,
                12,
                "pooled over 3000 operations"));
    assertThat(expected.low()).isLessThan(expected.high());
  }

  @Test
  void shouldPoolTimesWithoutFindingsAlike() {
    List<long[]> forks = forks(12, 250, 100);
    List<SlowestTimes> times =
        loads(forks, 0).stream().map(load -> Objects.requireNonNull(load.slowest())).toList();

    assertThat(PooledPercentile.ofTimes(0.99, times, Duration.ofSeconds(10), RULES))
        .isEqualTo(p99(forks, 0));
  }

  @Test
  void shouldGiveNoIntervalBelowTenRepetitions() {
    List<long[]> forks = forks(5, 598, 1);

    assertThat(p99(forks, 0))
        .isEqualTo(
            Figure.of(bruteForceMs(forks, new int[] {1, 1, 1, 1, 1}), "ms", 5)
                .withRemark("pooled over 2990 operations"));
  }

  @Test
  void shouldPoolOnlyShortUnsaturatedLoadsThatSufficeTogether() {
    assertThat(PooledPercentile.p99(loads(forks(7, 427, 1), 0), RULES)).isEmpty();
    assertThat(PooledPercentile.p99(loads(forks(2, 2_990, 1), 0), RULES)).isEmpty();
    List<LoadFinding> loads = new ArrayList<>(loads(forks(6, 600, 1), 0));
    loads.set(0, SampleLoads.with(loads.get(0), Map.of("saturated", true)));
    assertThat(PooledPercentile.p99(loads, RULES)).isEmpty();
    loads.set(0, SampleLoads.late(0, 0));
    assertThat(PooledPercentile.p99(loads, RULES)).isEmpty();
  }

  @Test
  void shouldRefuseARankAmongTimesThatWereNotStored() {
    assertThat(p99(forks(30, 200, 100), 0).value()).isNull();
    assertThat(p99(forks(30, 200, 1), 0).low()).isPositive();
  }

  @Test
  void shouldCountFailuresAsInfinitelySlow() {
    List<long[]> forks = forks(10, 300, 1);
    Arrays.fill(forks.get(0), 270, 300, FAILED);
    Figure unbounded = p99(forks, 0);
    assertThat(unbounded.atLeast()).isFalse();
    assertThat(unbounded.high()).isNull();
    assertThat(unbounded.remark()).contains("reaches failed operations");

    forks.get(0)[269] = FAILED;
    assertThat(p99(forks, 0).text()).isEqualTo(">= 10000 ms");
  }

  @Test
  void shouldMarkPooledLatenessAndWhatHalfOfTheRepetitionsHave() {
    List<long[]> forks = forks(6, 600, 1);
    assertThat(p99(forks, 9).marks()).isEmpty();
    assertThat(p99(forks, 11).marks()).containsExactly(Mark.SENDER_LATE);

    List<LoadFinding> loads = new ArrayList<>(loads(forks, 0));
    for (int i = 0; i < 3; i++) {
      assertThat(PooledPercentile.p99(loads, RULES).orElseThrow().marks()).isEmpty();
      loads.set(i, SampleLoads.with(loads.get(i), Map.of("unsteady", true)));
    }
    assertThat(PooledPercentile.p99(loads, RULES).orElseThrow().marks())
        .containsExactly(Mark.NOT_STEADY);
  }

  @Test
  void shouldMarkAPoolWithOneStarvedRepetition() {
    List<ProcessorUse> use = List.of(new ProcessorUse("n1", 1_990, 0));
    LoadConditions starved =
        new LoadConditions(1_000, true, null, null, 0L, List.of(), use, 2, null, null);
    List<LoadFinding> loads = new ArrayList<>(loads(forks(6, 600, 1), 0));
    loads.set(0, SampleLoads.with(loads.get(0), Map.of("conditions", starved)));

    assertThat(PooledPercentile.p99(loads, RULES).orElseThrow().marks())
        .containsExactly(Mark.CPU_STARVED);
  }

  /**
   * Returns sorted times of 1 to 2 ms for each fork. The first fork's times are multiplied by
   * {@code factor}.
   */
  private static List<long[]> forks(int count, int operations, int factor) {
    Random random = new Random(SEED);
    return IntStream.range(0, count)
        .mapToObj(
            fork ->
                random
                    .longs(operations, 1_000_000, 2_000_000)
                    .map(ns -> fork == 0 ? ns * factor : ns)
                    .sorted()
                    .toArray())
        .toList();
  }

  private static double bruteForceMs(List<long[]> forks, int[] draws) {
    long[] all =
        IntStream.range(0, draws.length)
            .flatMap(fork -> IntStream.range(0, draws[fork]).map(i -> fork))
            .mapToObj(forks::get)
            .flatMapToLong(LongStream::of)
            .toArray();
    Arrays.sort(all);
    return all[(int) Math.ceil(0.99 * all.length) - 1] / 1e6;
  }

  private static Figure p99(List<long[]> forks, int latePercent) {
    return PooledPercentile.p99(loads(forks, latePercent), RULES).orElseThrow();
  }

  private static List<LoadFinding> loads(List<long[]> forks, int latePercent) {
    return forks.stream().map(times -> load(times, latePercent)).toList();
  }

  private static LoadFinding load(long[] times, int latePercent) {
    long[] responses = LongStream.of(times).filter(ns -> ns != FAILED).toArray();
    long[] services = LongStream.of(responses).map(ns -> ns - ns * latePercent / 100).toArray();
    long own = times[(int) Math.ceil(0.99 * times.length) - 1];
    return SampleLoads.with(
        SampleLoads.late(0, 0),
        Map.of(
            "p99",
            new Percentile(
                0.99, Math.min(own, 10_000_000_000L), own == FAILED, false, times.length),
            "slowest",
            SlowestTimes.of(times.length, responses, services).stored()));
  }
}
