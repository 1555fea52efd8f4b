package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices.Slice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TailOfTurnsTest {
  /** Its p99 is about 8 ms. */
  private static final SimulatedDesign CALM = new SimulatedDesign(0, 0.05, 0);

  private static final Duration GENEROUS = Duration.ofSeconds(1);

  private final Random random = new Random(1);

  @Test
  void shouldLeaveAboutOnePercentOfTheAppendsOfUnequalForksAboveTheP99() {
    SimulatedDesign design = new SimulatedDesign(0.2, 0.1, 0.2);
    List<List<long[]>> forks =
        Stream.of(20, 150).map(turns -> design.times(random).limit(turns).toList()).toList();
    long[] all = forks.stream().flatMap(List::stream).flatMapToLong(Arrays::stream).toArray();

    TailOfTurns tail =
        new TailOfTurns(
            forks.stream().map(fork -> fork.stream().map(SliceMarks::slice).toList()).toList());

    assertThat(tail.appends()).isEqualTo(17_000);
    long valueNs = tail.valueNs();
    assertThat(Arrays.stream(all).filter(ns -> ns > valueNs).count()).isBetween(160L, 180L);
  }

  @Test
  void shouldPutNoLowerBoundAmongOrdinaryAppends() {
    List<Slice> slow = Stream.generate(() -> turnWith(40, 50_000_000)).limit(20).toList();

    // A fifth of all appends take 50 ms, although the other fork has none of them.
    assertThat(new TailOfTurns(List.of(calm(20), slow)).bounds().lowNs()).isEqualTo(50_000_000);
  }

  @Test
  void shouldCountFailedAppendsAsAboveAnyLimit() {
    List<Slice> failing = Stream.generate(() -> turnWith(4, TailOfTurns.FAILED)).limit(40).toList();

    assertThat(new TailOfTurns(List.of(failing, failing)).bounds().lowNs())
        .isEqualTo(TailOfTurns.FAILED);
    assertThat(TailOfTurns.isKnown(failing, GENEROUS)).isTrue();
  }

  @Test
  void shouldNeitherMeetNorMissALimitAfterOneEpisodeOfFailures() {
    List<Slice> turns = new ArrayList<>(calm(40));
    turns.add(turnWith(28, TailOfTurns.FAILED));

    TailOfTurns.Bounds bounds = new TailOfTurns(List.of(turns)).bounds();

    assertThat(bounds.lowNs()).isLessThan(10_000_000);
    assertThat(bounds.highNs()).isEqualTo(TailOfTurns.FAILED);
    assertThat(TailOfTurns.isKnown(turns, GENEROUS)).isFalse();
  }

  @Test
  void shouldNeedMoreTurnsToMeetALimitThanToMissIt() {
    assertThat(TailOfTurns.isKnown(calm(10), Duration.ofMillis(4))).isTrue();
    assertThat(TailOfTurns.isKnown(calm(30), GENEROUS)).isFalse();
    assertThat(TailOfTurns.isKnown(calm(31), GENEROUS)).isTrue();
  }

  @Test
  void shouldKnowAPreciseTailWithoutALimitButNotOneFromAFewStalls() {
    List<Slice> turns = new ArrayList<>(calm(60));
    assertThat(TailOfTurns.isKnown(turns, null)).isTrue();

    turns.addAll(List.of(turnWith(20, 60_000_000), turnWith(20, 40_000_000)));
    assertThat(TailOfTurns.isKnown(turns, null)).isFalse();
    assertThat(TailOfTurns.isKnown(List.of(), null)).isFalse();
  }

  private List<Slice> calm(int turns) {
    return CALM.turns(random).limit(turns).toList();
  }

  private Slice turnWith(int slow, long timeNs) {
    long[] times = CALM.times(random).findFirst().orElseThrow();
    Arrays.fill(times, 0, slow, timeNs);
    return SliceMarks.slice(times);
  }
}
