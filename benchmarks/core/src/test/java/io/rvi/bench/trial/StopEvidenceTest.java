package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;

/**
 * Tests the verdicts on whether a cluster has stopped for good after a fault. The recovery window
 * (how long a healthy cluster may take to recover) is three seconds. The surviving nodes are probed
 * once per second of simulated time.
 */
class StopEvidenceTest {
  private record Verdict(Recovery recovery, int second) {}

  private static Verdict verdict(boolean isStopPredicted, IntPredicate isPromptAt) {
    StopEvidence evidence = new StopEvidence(Duration.ofSeconds(3), isStopPredicted);
    for (int second = 0; second < 1_000; second++) {
      Optional<Recovery> found =
          evidence.probed(Duration.ofSeconds(second).toNanos(), isPromptAt.test(second));
      if (found.isPresent()) {
        return new Verdict(found.get(), second);
      }
    }
    throw new AssertionError("the wait is not bounded");
  }

  @Test
  void shouldAcceptAPredictedStopAfterOneWindow() {
    assertThat(verdict(true, second -> true)).isEqualTo(new Verdict(Recovery.STOPPED, 3));
  }

  @Test
  void shouldNeedTenWindowsToContradictTheory() {
    assertThat(verdict(false, second -> true)).isEqualTo(new Verdict(Recovery.STOPPED, 30));
  }

  @Test
  void shouldNotCountTheTimeForWhichSurvivorsWerePaused() {
    assertThat(verdict(true, second -> second >= 5)).isEqualTo(new Verdict(Recovery.STOPPED, 8));
    assertThat(verdict(false, second -> second >= 5)).isEqualTo(new Verdict(Recovery.STOPPED, 35));
  }

  @Test
  void shouldGiveSurvivorsAWholeWindowAfterTheyWereSlow() {
    assertThat(verdict(false, second -> second != 30)).isEqualTo(new Verdict(Recovery.STOPPED, 34));
  }

  @Test
  void shouldNotDecideWhileSurvivorsStaySlow() {
    assertThat(verdict(true, second -> false)).isEqualTo(new Verdict(Recovery.UNDECIDED, 63));
    assertThat(verdict(false, second -> second % 3 != 0))
        .isEqualTo(new Verdict(Recovery.UNDECIDED, 90));
  }
}
