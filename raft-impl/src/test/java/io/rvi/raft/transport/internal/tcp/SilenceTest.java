package io.rvi.raft.transport.internal.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@link Silence} on a clock that advances in steps of one. */
final class SilenceTest {
  private static final int LIMIT = 100;

  private final Silence silence = new Silence(LIMIT);
  private final List<Integer> pings = new ArrayList<>();

  /** Returns how long a connection that owes a reply is kept. */
  private int keptFor(long queued) {
    for (int now = 0; ; now++) {
      Silence.Step step = silence.passed(1, true, queued);
      if (step == Silence.Step.PING) {
        pings.add(now);
      } else if (step == Silence.Step.REPLACE) {
        silence.restart();
        return now;
      }
    }
  }

  @Test
  void shouldPingOnceBeforeItReplacesAConnection() {
    assertThat(keptFor(0)).isEqualTo(LIMIT);
    assertThat(pings).containsExactly(LIMIT / 4);
  }

  @Test
  void shouldLeaveAnIdleConnectionAlone() {
    assertThat(silence.passed(1_000 * LIMIT, false, 0)).isEqualTo(Silence.Step.NOTHING);
    assertThat(keptFor(0)).isEqualTo(LIMIT);
  }

  @Test
  void shouldKeepAConnectionWhosePeerReportsProgress() {
    for (int i = 0; i < 1_000; i++) {
      assertThat(silence.passed(LIMIT, true, 0)).isNotEqualTo(Silence.Step.REPLACE);
      silence.heard(0);
    }
  }

  @Test
  void shouldWaitLongerForEachReplacementUntilAReplyIsQuick() {
    List<Integer> kept = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      kept.add(keptFor(0) / LIMIT);
    }
    assertThat(kept).containsExactly(1, 2, 4, 8, 16, 32, 32);

    silence.heard(1);

    assertThat(keptFor(0)).isEqualTo(LIMIT);
  }

  @Test
  void shouldAllowForALongRoundTripAndForAQueueOnTheLink() {
    silence.heard(2 * LIMIT);
    assertThat(keptFor(0)).isEqualTo(8 * LIMIT);

    silence.heard(1);
    assertThat(keptFor(3 * LIMIT)).isEqualTo(6 * LIMIT);
    assertThat(keptFor(1_000 * LIMIT)).isEqualTo(32 * LIMIT);
  }
}
