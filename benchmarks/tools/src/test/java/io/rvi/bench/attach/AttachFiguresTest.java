package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.attach.AttachPlan.Durability;
import io.rvi.bench.attach.AttachPlan.Target;
import io.rvi.bench.attach.StallTrial.Gap;
import io.rvi.bench.bundle.OperationLines.Line;
import io.rvi.bench.stats.Mark;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how stalls are computed, and which warning marks a ratio gets. */
final class AttachFiguresTest {
  private static final Durability USUAL = new Durability(3, 2, false, false);

  private static final long FAILED = Long.MAX_VALUE;
  private static final long MS = 1_000_000;

  /**
   * Returns the longest stall. The arguments come in pairs: the time at which an append was sent,
   * and the time at which it was acknowledged.
   */
  private static Gap longest(long... times) {
    int count = times.length / 2;
    return Gap.longest(
        IntStream.range(0, count).mapToLong(i -> times[2 * i]).toArray(),
        IntStream.range(0, count).mapToLong(i -> times[2 * i + 1]).toArray(),
        100,
        1_000);
  }

  @Test
  void shouldCountOnlyTheTimeInWhichAnAppendWaitedAndNoneWasAcknowledged() {
    assertThat(longest(0, 90, 110, 112, 800, 803)).isEqualTo(new Gap(3, false));
    assertThat(longest(90, 95, 92, 400, 150, 401)).isEqualTo(new Gap(305, false));
  }

  @Test
  void shouldCountTheTimeInWhichAppendsFailed() {
    assertThat(longest(110, FAILED, 300, FAILED, 500, 502)).isEqualTo(new Gap(392, false));
  }

  @Test
  void shouldGiveOnlyALowerBoundForWritesThatDidNotResume() {
    assertThat(longest(110, 111, 200, FAILED)).isEqualTo(new Gap(800, true));
    assertThat(longest(200, 5_000)).isEqualTo(new Gap(800, true));
  }

  private static DisturbedAppends watchOfTenSeconds(Line... lines) {
    Disturbance.Course course =
        new Disturbance.Course("", null, List.of(), List.of(), null, false, 40_000 * MS);
    DisturbedAppends appends =
        new DisturbedAppends(new Disturbance(0, 10_000 * MS, List.of(), false, null, 0, course), 1);
    List.of(lines).forEach(appends::add);
    return appends;
  }

  private static Line line(long intendedMs, long sentMs, long endedMs, String outcome) {
    return new Line(intendedMs * MS, sentMs * MS, endedMs * MS, outcome);
  }

  @Test
  void shouldTakeItsOwnPauseOutOfAStall() {
    DisturbedAppends appends =
        watchOfTenSeconds(
            line(100, 100, 3_112, "committed"),
            line(110, 3_110, 3_113, "committed"),
            line(120, 3_111, 3_114, "committed"));

    assertThat(appends.gaps(0, 10_000 * MS)).containsExactly(new Gap(3_012 * MS, false));
    assertThat(appends.longestAwakeNs(10_000 * MS)).isEqualTo(11 * MS);
  }

  @Test
  void shouldNotBlameTheClusterForAppendsThatRviRefusedOrAbandoned() {
    DisturbedAppends appends =
        watchOfTenSeconds(
            line(1, 1, 5_000, "unknown"),
            line(2, 2, 2, "not_committed"),
            line(9_000, 9_000, 39_000, "unknown"),
            line(9_999, 9_999, 40_001, "unknown"));

    assertThat(appends.totals().failed()).isEqualTo(2);
    assertThat(appends.totals().unsent()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"overflowed, 2", "not_committed, 4902", "unknown, 4902"})
  void shouldBeginNoStallWithAFullBuffer(String first, long stallMs) {
    DisturbedAppends appends =
        watchOfTenSeconds(
            line(100, 100, 100, first),
            line(200, 200, 200, "overflowed"),
            line(5_000, 5_000, 5_002, "committed"));

    assertThat(appends.gaps(0, 10_000 * MS)).containsExactly(new Gap(stallMs * MS, false));
  }

  private static List<Mark> against(Durability other, String linger) {
    return LatencyTables.differences(
        new Target("a", List.of(), USUAL, Map.of("linger.ms", "0"), 0),
        new Target("b", List.of(), other, Map.of("linger.ms", linger), 0));
  }

  @Test
  void shouldMarkARatioUnlessBothClustersAreKnownToPromiseTheSame() {
    assertThat(against(USUAL, "0")).isEmpty();
    assertThat(against(new Durability(3, 1, false, false), "0"))
        .containsExactly(Mark.UNEQUAL_DURABILITY);
    assertThat(against(new Durability(3, 2, null, false), "0"))
        .containsExactly(Mark.UNKNOWN_DURABILITY);
    assertThat(against(USUAL, "5")).containsExactly(Mark.UNEQUAL_CLIENTS);
  }
}
