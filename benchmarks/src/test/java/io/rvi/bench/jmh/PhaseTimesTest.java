package io.rvi.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the line that says where the time of a fork went. */
final class PhaseTimesTest {
  private static final long SECOND_NS = 1_000_000_000;

  @Test
  void shouldAddUpThePhasesThatHaveOneName() {
    PhaseTimes times = new PhaseTimes();

    times.began("warming up", 5 * SECOND_NS);
    times.began("measuring", 7 * SECOND_NS);
    times.began("warming up", 17 * SECOND_NS);

    assertThat(times.text(20 * SECOND_NS))
        .contains("This fork spent 5 s warming up, 10 s measuring");
  }

  @Test
  void shouldSayNothingWithoutAPhase() {
    assertThat(new PhaseTimes().text(SECOND_NS)).isEmpty();
  }
}
