package io.rvi.bench.experiment.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.load.SlowestTimes;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests how two shares are computed: the share of the latency that replication adds, and the share
 * of appends that stalled.
 */
final class SharesTest {
  private static List<Series> medians(double... ofEachRepetition) {
    return IntStream.range(0, ofEachRepetition.length)
        .mapToObj(fork -> new Series(fork, 0, List.of(ofEachRepetition[fork])))
        .toList();
  }

  private static List<SlowestTimes> five(long failed, Long... slowestNs) {
    return Collections.nCopies(5, new SlowestTimes(100, failed, List.of(slowestNs), List.of()));
  }

  @Test
  void shouldGiveThePartOfTheMedianThatOneReplicaLacks() {
    Figure share = ReplicationShares.added(medians(1, 1, 1, 1, 1), medians(4, 4, 4, 2, 8));

    assertThat(share.value()).isEqualTo(75);
    assertThat(share.low()).isBetween(50.0, 60.0);
    assertThat(share.high()).isBetween(85.0, 90.0);
  }

  @Test
  void shouldGiveNoShareFromTooFewRepetitions() {
    assertThat(ReplicationShares.added(medians(1, 1, 1, 1), medians(4, 4, 4, 4)).value()).isNull();
    assertThat(StallShares.above(15, five(0, 30L, 1L).subList(0, 4)).value()).isNull();
  }

  @Test
  void shouldCountSlowAndFailedAppendsAsStalled() {
    Figure share = StallShares.above(15, five(1, 31L, 16L, 15L, 2L));

    assertThat(share.value()).isEqualTo(3);
    assertThat(share.atLeast()).isFalse();
  }

  @Test
  void shouldGiveALowerBoundIfEveryStoredTimeIsSlow() {
    Figure share = StallShares.above(15, five(0, 31L, 30L));

    assertThat(share.value()).isEqualTo(2);
    assertThat(share.atLeast()).isTrue();
  }
}
