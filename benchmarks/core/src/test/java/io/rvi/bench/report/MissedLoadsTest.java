package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.ErrorCode;
import io.rvi.api.Flush;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Outcome;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.TextRenderer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the note on a load of 3,000 appends that missed its rate of 500 a second. */
final class MissedLoadsTest {
  private static final Cell RAFT =
      new Cell("raft", 3, Flush.NONE, 1024, Topology.PROCESSES, Map.of(), false);
  private static final LoadFinding REACHED = SampleLoads.late(0, 0);

  @Test
  void shouldSayNothingOfALoadThatReachedItsRate() {
    assertThat(note(REACHED)).isEmpty();
  }

  @Test
  void shouldSayThatLateAppendsWereAcknowledgedAndLeaveTheRateToTheTable() {
    assertThat(note(missed(412)))
        .isEqualTo(
            "- raft (3 replicas, without fsync) missed the rate of 500 appends/s, so that load has no"
                + " latency. The client sent on schedule, but the cluster did not keep up. In the"
                + " end, all 3000 appends were acknowledged.");
  }

  @Test
  void shouldSayWhichOfACellsLoadsMissedItsRate() {
    MissedLoads missed = new MissedLoads(List.of(RAFT), true);

    missed.add(RAFT, "20 ms added to a round trip", List.of(missed(412)));

    assertThat(text(missed)).contains("fsync), 20 ms added to a round trip, missed the rate");
  }

  @Test
  void shouldGiveTheLowestRateWhichAMedianHides() {
    assertThat(note(REACHED, missed(412), REACHED, missed(300), REACHED))
        .contains("in 2 of 5 repetitions", "The slowest reached 300 appends/s.");
  }

  @Test
  void shouldCountTheAppendsThatWereNotAcknowledged() {
    OutcomeCounts counts =
        new OutcomeCounts(
            Map.of(Outcome.COMMITTED, 2_000L, Outcome.OVERFLOWED, 900L, Outcome.TIMED_OUT, 100L));

    assertThat(note(SampleLoads.with(missed(300), Map.of("counts", counts))))
        .endsWith(
            "2000 of the 3000 appends were acknowledged, 100 failed or timed out, and 900 were never sent.");
  }

  @Test
  void shouldNotBlameTheSpeedOfABackendThatRefusedAppends() {
    LoadFinding.Refusal full = new LoadFinding.Refusal(ErrorCode.STORAGE, "disk full", false);

    assertThat(note(SampleLoads.with(missed(300), Map.of("refusal", full))))
        .endsWith("After 3000 appends, the backend refused further ones: disk full")
        .doesNotContain("keep up");
  }

  private static LoadFinding missed(double perSecond) {
    return SampleLoads.with(REACHED, Map.of("saturated", true, "achievedPerSecond", perSecond));
  }

  private static String note(LoadFinding... repetitions) {
    MissedLoads missed = new MissedLoads(List.of(RAFT), true);
    missed.add(RAFT, List.of(repetitions));
    return text(missed);
  }

  private static String text(MissedLoads missed) {
    return String.join(
        "\n",
        TextRenderer.render(
            missed.sections("Missed").stream().flatMap(one -> one.firstScreen().stream()).toList(),
            1_000));
  }
}
