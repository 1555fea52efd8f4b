package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.testing.Checkout;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the correction of a published trial whose last gap was taken for a stop. */
@Tag("slow")
final class CorrectionTest {
  private static final String FOLLOWER = "rvi:384362187d25#outage/raft-n3-group-1024/follower-kill";
  private static final String CORRECTION = "correction: an ordinary gap at the end of one trial";

  private final Shell rvi = new Shell();

  @ParameterizedTest
  @CsvSource({
    "cite, .p50, writes resumed in 12 of 12",
    "cite, .mean, writes resumed in 12 of 12",
    "cite, .above-3-detections, the right count is 0",
    "show, .above-3-detections, the right count is 0"
  })
  void shouldCorrectAnAffectedFigure(String command, String metric, String right) {
    assertThat(rvi.run(0, command, FOLLOWER + metric, "-o", Checkout.released().toString()))
        .containsSubsequence(CORRECTION, right);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        FOLLOWER + ".max",
        "rvi:384362187d25#outage/raft-n3-group-1024/leader-kill.p50",
        "rvi:560f7540229d#outage/raft-n2-none-1024/follower-kill.p50"
      })
  void shouldLeaveOtherFiguresAndRealStopsAlone(String id) {
    assertThat(rvi.run(0, "cite", id, "-o", Checkout.released().toString()))
        .doesNotContain("correction");
  }
}
