package io.rvi.bench.review;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.model.RoundTrip;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the round trip that a review attributes to a run. */
final class MeasuredNetworkTest {
  @ParameterizedTest
  @CsvSource({"500us, 1500us, 2.5, 3.5", "0ms, 1500us, 0.25, 3.5", "500us, '', 1.25, 2.25"})
  void shouldAddTheMeasuredOverheadToDelayedLinks(
      String delay, String overhead, double latencyMs, double distanceMs) {
    MadeUpRun run =
        new MadeUpRun('a')
            .roundTrip("250us")
            .setting("roundTrip", RoundTrip.of(delay))
            .setting("roundTrips", "2ms")
            .latency(MadeUpRun.RAFT, 9)
            .time(MadeUpRun.RAFT, "distance", "2ms.p50", 9);
    if (!overhead.isEmpty()) {
      run.linkOverhead(overhead);
    }

    assertThat(MeasuredNetwork.of(run.own()))
        .extracting(MeasuredNetwork::roundTripMs)
        .containsExactly(latencyMs, distanceMs);
  }

  @ParameterizedTest
  @CsvSource({
    "1ms,   1000, 1000, 2ms,   1,     2",
    "20ms,  1800, 1675, 2ms,   19.875, 2",
    "250us, 250,  500,  2ms,   0.5,   2",
    "1ms,   1000, 1000, 0.1ms, 1,     0.5"
  })
  void shouldTakeCompensatedLinksAsAskedUnlessTheyCannotBeThatFast(
      String trip, int askedUs, int achievedUs, String far, double latencyMs, double distanceMs) {
    MadeUpRun run =
        new MadeUpRun('a')
            .roundTrip("250us")
            .setting("roundTrip", trip)
            .setting("roundTrips", far)
            .compensatedLinks(askedUs, achievedUs, 500)
            .latency(MadeUpRun.RAFT, 9)
            .time(MadeUpRun.RAFT, "distance", far + ".p50", 9);

    assertThat(MeasuredNetwork.of(run.own()))
        .extracting(MeasuredNetwork::roundTripMs)
        .containsExactly(latencyMs, distanceMs);
  }
}
