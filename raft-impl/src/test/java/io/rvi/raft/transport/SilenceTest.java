package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests {@link Silence} on a clock that advances in steps of one. */
final class SilenceTest {
  private static final int PERIOD = 100;

  private final Silence silence = new Silence(PERIOD);

  private List<Silence.Step> steps(int time) {
    return Stream.generate(() -> silence.passed(1, true)).limit(time).toList();
  }

  /** Returns how many periods a silent connection is kept after a fresh one has answered. */
  private int gracePeriods() {
    steps(PERIOD);
    silence.reached();
    int now = 1;
    while (silence.passed(1, true) != Silence.Step.REPLACE) {
      now++;
    }
    silence.restart();
    return now / PERIOD;
  }

  @Test
  void shouldPingOnceAndThenProbeButNeverReplaceWhileNoFreshConnectionAnswers() {
    List<Silence.Step> steps = steps(1_000 * PERIOD);

    assertThat(steps).containsOnlyOnce(Silence.Step.PING);
    assertThat(steps.indexOf(Silence.Step.PING)).isEqualTo(PERIOD / 2 - 1);
    assertThat(steps.indexOf(Silence.Step.PROBE)).isEqualTo(PERIOD - 1);
    assertThat(steps.subList(PERIOD, steps.size())).containsOnly(Silence.Step.PROBE);
  }

  @Test
  void shouldReplaceAConnectionOnePeriodAfterARepairHoweverLongTheSilenceWas() {
    steps(1_000 * PERIOD);

    assertThat(gracePeriods()).isOne();
  }

  @Test
  void shouldCallASilenceLongFromTwoPeriodsUntilBytesArrive() {
    steps(2 * PERIOD - 1);
    assertThat(silence.isLong()).isFalse();

    steps(1);
    assertThat(silence.isLong()).isTrue();

    silence.heard(0);
    assertThat(silence.isLong()).isFalse();
  }

  @Test
  void shouldLeaveAnIdleConnectionAlone() {
    assertThat(silence.passed(1_000 * PERIOD, false)).isEqualTo(Silence.Step.NOTHING);
    silence.reached();

    assertThat(steps(10 * PERIOD)).doesNotContain(Silence.Step.REPLACE);
  }

  @Test
  void shouldKeepAConnectionThatResumesSoonAfterAFreshOne() {
    for (int stall = 0; stall < 10; stall++) {
      List<Silence.Step> during = steps(5 * PERIOD);
      silence.reached();
      List<Silence.Step> after = steps(PERIOD - 1);
      silence.heard(0);

      assertThat(during).doesNotContain(Silence.Step.REPLACE);
      assertThat(after).containsOnly(Silence.Step.NOTHING);
    }
  }

  @Test
  void shouldWaitLongerForEachReplacementUntilAReplyIsQuick() {
    List<Integer> kept = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      kept.add(gracePeriods());
      silence.heard(0);
      silence.heard(PERIOD);
    }
    assertThat(kept).containsExactly(1, 2, 4, 8, 8);

    silence.heard(1);

    assertThat(gracePeriods()).isOne();
  }
}
