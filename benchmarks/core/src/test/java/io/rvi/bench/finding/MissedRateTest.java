package io.rvi.bench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges loads of 1,000 appends a second that last ten seconds. */
final class MissedRateTest {
  private static final long MS = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    "a growing queue, 1, 3000, 0, 0, CLUSTER",
    "a full client buffer, 1, 900, 0, 4000, CLUSTER",
    "too many in flight, 1, 5000, 4000, 0, CLUSTER",
    "a sender that shares full CPUs, 400, 3000, 0, 0, CLUSTER",
    "a slightly late sender, 30, 2, 0, 0, CLUSTER",
    "a slow sender, 900, 2, 0, 0, CLIENT",
    "a sender that skips, 5000, 2, 6000, 0, CLIENT",
    "a sender that skips beside a full buffer, 5000, 900, 6000, 1000, BOTH"
  })
  void shouldNameWhoMissedTheRate(
      String what, long lateMs, long serviceMs, long skipped, long failed, MissedRate who) {
    assertThat(MissedRate.of(load(lateMs, serviceMs, skipped, failed))).as(what).isEqualTo(who);
  }

  @Test
  void shouldStateBothRates() {
    assertThat(MissedRate.warning(List.of(load(1, 3_000, 0, 0))).orElseThrow().text())
        .isEqualTo(
            "SATURATED: 600 of 1000 appends/s were acknowledged: the client sent on schedule, but"
                + " the cluster did not keep up");
  }

  private static LoadFinding load(long lateMs, long serviceMs, long skipped, long failed) {
    Percentile time =
        new Percentile(0.99, (lateMs + serviceMs) * MS, false, true, 10_000, serviceMs * MS);
    OutcomeCounts counts =
        new OutcomeCounts(
            Map.of(
                Outcome.COMMITTED, 10_000 - skipped - failed,
                Outcome.OVERFLOWED, skipped,
                Outcome.NOT_COMMITTED, failed));
    return LoadFinding.builder(time, time, time)
        .targetPerSecond(1_000)
        .achievedPerSecond(600)
        .serviceP50Ns(serviceMs * MS)
        .latenessP99Ns(lateMs * MS)
        .counts(counts)
        .saturated(true)
        .build();
  }
}
