package io.rvi.bench.internal.tools.review;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the charts at the top of the results page. */
final class IndexChartsTest {
  private static Map<String, String> charts(MadeUpRun run) {
    return new Review(List.of(run.published())).indexCharts();
  }

  private static MadeUpRun sweep(String step) {
    MadeUpRun run =
        new MadeUpRun('a').setting("rates", "1000,2000,4000,8000").setting("rateTime", step);
    for (int rate : List.of(1000, 2000, 8000)) {
      run.time(MadeUpRun.RAFT, "rate", rate + ".p50", 2)
          .time(MadeUpRun.RAFT, "rate", rate + ".p99", 9);
    }
    return run;
  }

  @Test
  void shouldDrawCrashesAndBothPercentilesWithTheBaseline() {
    MadeUpRun run = new MadeUpRun('a');
    for (int replicas : List.of(3, 5)) {
      Cell raft = MadeUpRun.cell("raft", replicas, 0, Flush.GROUP);
      run.latency(raft, 8)
          .time(raft, "floor", "floor.response.p50", 1)
          .total(
              raft, "tolerance", "writes-resume.measured", Math.floorDiv(replicas, 2), "crashes");
    }

    assertThat(charts(run)).containsOnlyKeys("reports/replicas.svg");
    assertThat(charts(run).get("reports/replicas.svg"))
        .contains(
            "tolerance/raft-n5-group-1024/writes-resume.measured",
            "floor/raft-n3-group-1024/floor.response.p50")
        .contains(
            "latency/raft-n5-group-1024/append.response.p99", "Waiting for a majority, with fsync");
  }

  @Test
  void shouldDrawTheRunWithTheMostReplicaCountsInEitherOrder() {
    Source few = byReplicas('a', 1, 3).published();
    Source many = byReplicas('b', 2, 4, 5).published();

    for (List<Source> sources : List.of(List.of(few, many), List.of(many, few))) {
      assertThat(new Review(sources).indexCharts().get("reports/replicas.svg"))
          .contains("latency/raft-n4-group-1024/append.response.p50")
          .doesNotContain("latency/raft-n3-");
    }
  }

  private static MadeUpRun byReplicas(char digit, int... counts) {
    MadeUpRun run = new MadeUpRun(digit);
    for (int replicas : counts) {
      Cell raft = MadeUpRun.cell("raft", replicas, 0, Flush.GROUP);
      run.latency(raft, 8)
          .total(
              raft,
              "tolerance",
              "writes-resume.measured",
              Math.floorDiv(replicas - 1, 2),
              "crashes");
    }
    return run;
  }

  @Test
  void shouldDrawNothingForOneReplicaCount() {
    assertThat(charts(new MadeUpRun('a').latency(MadeUpRun.RAFT, 8))).isEmpty();
  }

  @Test
  void shouldEndALineBeforeTheFirstRateWithoutALatency() {
    assertThat(charts(sweep("30s")).get("reports/rates.svg"))
        .contains("rate/raft-n3-group-1024/2000.p50", "rate/raft-n3-group-1024/2000.p99")
        .doesNotContain("8000.p50");
  }

  @Test
  void shouldNotDrawASweepWhoseStepsAreTooShortForACapacity() {
    assertThat(charts(sweep("10s"))).isEmpty();
  }
}
