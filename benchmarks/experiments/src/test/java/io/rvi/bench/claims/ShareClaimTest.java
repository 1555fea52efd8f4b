package io.rvi.bench.claims;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.figure.Claims.Claim;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.JvmPauses;
import io.rvi.bench.finding.LoadConditions;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The latency that two more replicas add is reported, without confirming or refuting the claim. */
final class ShareClaimTest {
  private static final OutcomeCounts COUNTS = new OutcomeCounts(Map.of());
  private static final LoadConditions QUIET = conditions(0, 0);

  private static Cell cell(int replicas) {
    return new Cell("isr", replicas, Flush.NONE, 1_024, Topology.PROCESSES, Map.of(), false);
  }

  private static LoadConditions conditions(long leaderMoves, long stoppedNs) {
    JvmPauses node = new JvmPauses("n1", 0, stoppedNs, 0);
    return new LoadConditions(
        1_000, true, 0.0, 0.0, leaderMoves, List.of(node), null, null, null, null);
  }

  private static CellFinding finding(
      Cell cell, int fork, double p50Ms, boolean isUnsteady, LoadConditions conditions) {
    Percentile p50 = new Percentile(0.5, (long) (p50Ms * 1e6), false, true, 5_000);
    LoadFinding load =
        LoadFinding.builder(p50, p50, p50)
            .targetPerSecond(5)
            .achievedPerSecond(5)
            .counts(COUNTS)
            .unsteady(isUnsteady)
            .throughputCounts(COUNTS)
            .conditions(conditions)
            .build();
    return new CellFinding(cell.name(), fork, load, null, null, null);
  }

  private static Claim claim(String delay, List<CellFinding> cells) {
    Duration second = Duration.ofSeconds(1);
    LoadSpec loadSpec =
        LoadSpec.builder(5)
            .warmUp(second)
            .measured(second)
            .resumeMax(second)
            .linkDelay(delay)
            .build();
    Plan plan = Plans.of("test", 1, 3, loadSpec, List.of(cell(1), cell(3)), null);
    return new ShareClaim(plan, new Findings(cells, List.of(), List.of(), true)).judge();
  }

  /**
   * Returns the findings of three repetitions, each with a one-replica cell and a three-replica
   * cell.
   */
  private static List<CellFinding> found(double oneMs, double threeMs) {
    List<CellFinding> cells = new ArrayList<>();
    for (int fork = 0; fork < 3; fork++) {
      cells.add(finding(cell(1), fork, oneMs, false, QUIET));
      cells.add(finding(cell(3), fork, threeMs, false, QUIET));
    }
    return cells;
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.1, 1, 5})
  void shouldNeitherConfirmNorRefuteByOneRateOnOneHost(double oneMs) {
    Claim claim = claim("125us", found(oneMs, 5.6));

    assertThat(claim.status()).isEqualTo(Status.INCONCLUSIVE);
    assertThat(claim.seen()).contains("at 5 appends a second alone");
  }

  @Test
  void shouldNotJudgeLinksBetweenSites() {
    assertThat(claim("10ms", found(1, 21)).status()).isEqualTo(Status.NOT_RUN);
  }

  @Test
  void shouldSayWhatMoreReplicasAdd() {
    assertThat(claim("125us", found(0.1, 0.5)).seen())
        .contains("two more replicas on this host added 0.40 ms of a p50 of 0.50 ms, 80 %");
  }

  @Test
  void shouldLeaveOutRepetitionsThatWereDisturbed() {
    List<CellFinding> cells = found(0.1, 0.5);
    cells.add(finding(cell(3), 3, 9, true, QUIET));
    cells.add(finding(cell(3), 4, 9, false, conditions(1, 0)));
    cells.add(finding(cell(3), 5, 9, false, conditions(0, 500)));

    assertThat(claim("125us", cells).seen())
        .contains("of a p50 of 0.50 ms, 80 % (80 to 80 %)")
        .contains("repetition 4: NOT STEADY")
        .contains("repetition 5: LEADER MOVED")
        .contains("repetition 6: JVM PAUSES");
  }
}
