package io.rvi.bench.cli.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.run.Agenda;
import io.rvi.bench.run.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ForkScheduleTest {
  private static final Combination LATENCY = combination("Latency");
  private static final Combination ISR = combination("Isr");
  private static final Combination RAFT = combination("Raft");

  private final ForkSchedule schedule =
      new ForkSchedule(
          List.of(fork(LATENCY, 100), fork(LATENCY, 100), fork(ISR, 10), fork(RAFT, 20)),
          List.of(ISR, RAFT));

  @Test
  void shouldTakeTheFirstForksOwnEstimateForTheLaterOnes() {
    assertThat(schedule.begin(LATENCY::equals, at(7))).contains(LATENCY);
    assertThat(seconds()).containsExactly(100L, 100L, 30L);

    schedule.endsAt(at(407));
    assertThat(seconds()).containsExactly(400L, 400L, 30L);

    assertThat(schedule.begin(LATENCY::equals, at(307))).contains(LATENCY);
    assertThat(seconds()).containsExactly(300L, 300L, 30L);

    schedule.beginOverlapping(at(507));
    assertThat(seconds()).containsExactly(300L, 200L, 30L);
    assertThat(schedule.begun()).isEqualTo(3);
  }

  @Test
  void shouldAddNoStepForARepeatedTrialOrAForkThatNeverBegan() {
    schedule.beginOverlapping(at(5));

    assertThat(schedule.begin(ISR::equals, at(50))).isEmpty();
    assertThat(seconds()).containsExactly(30L);
    assertThat(schedule.begun()).isEqualTo(1);
  }

  private List<Long> seconds() {
    return schedule.times().stream().map(Duration::toSeconds).toList();
  }

  private static long at(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  private static Combination combination(String benchmark) {
    return new Combination(benchmark, Map.of(), List.of(), 1);
  }

  private static Agenda.Item<Combination> fork(Combination one, int seconds) {
    return new Agenda.Item<>(one, 1, TimeRange.ZERO, Duration.ofSeconds(seconds), List.of());
  }
}
