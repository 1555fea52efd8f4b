package io.rvi.bench.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Saturation throughput on one host is reported, but decides nothing about the protocols. */
final class ThroughputClaimTest {
  private static final Percentile ONE_MS = new Percentile(0.5, 1_000_000, false, true, 5_000);
  private static final OutcomeCounts COUNTS = new OutcomeCounts(Map.of());
  private static final Cell SET = cell("isr", 3);
  private static final Cell MAJORITY = cell("raft", 3);

  private static Cell cell(String backend, int replicas) {
    return new Cell(backend, replicas, Flush.NONE, 1_024, Topology.PROCESSES, Map.of(), false);
  }

  private static CellFinding finding(Cell cell, double perSecond) {
    LoadFinding load =
        LoadFinding.builder(ONE_MS, ONE_MS, ONE_MS)
            .targetPerSecond(5)
            .achievedPerSecond(5)
            .counts(COUNTS)
            .throughputPerSecond(perSecond)
            .throughputCounts(COUNTS)
            .build();
    return new CellFinding(cell.name(), 0, load, null, null, null);
  }

  private static Claim claim(CellFinding... cells) {
    Duration second = Duration.ofSeconds(1);
    LoadSpec loadSpec =
        LoadSpec.builder(5)
            .warmUp(second)
            .measured(second)
            .saturation(second)
            .resumeMax(second)
            .build();
    Plan plan = Plans.of("test", 1, 1, loadSpec, List.of(SET, MAJORITY), null);
    return new ThroughputClaim(plan, new Findings(List.of(cells), List.of(), List.of(), true))
        .judge();
  }

  @Test
  void shouldShowTheRatioAndConcludeNothing() {
    Claim claim = claim(finding(SET, 20_000), finding(MAJORITY, 5_000));

    assertThat(claim.status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(claim.seen())
        .startsWith("n=3: in-sync set 20000 records/s, majority 5000 records/s, 4.00x");
  }

  @Test
  void shouldSayWhatIsMissingWhereFullSpeedWasNotMeasured() {
    assertThat(claim(finding(SET, 0), finding(MAJORITY, 0)).status()).isEqualTo(Status.NOT_RUN);
  }
}
