package io.rvi.bench.experiment.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.load.Percentile;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Test;

final class LatencyVerdictsTest {
  private static final int FORKS = 20;

  private static Cell cell(String backend) {
    return new Cell(backend, 3, Flush.NONE, 100, Topology.PROCESSES, Map.of(), false);
  }

  private static List<CellFinding> findings(String backend, IntToDoubleFunction medianMs) {
    List<CellFinding> findings = new ArrayList<>();
    OutcomeCounts none = new OutcomeCounts(Map.of());
    for (int fork = 0; fork < FORKS; fork++) {
      long ns = (long) (medianMs.applyAsDouble(fork) * 1e6);
      Percentile both = new Percentile(0.5, ns, false, true, 5_000);
      LoadFinding load =
          LoadFinding.builder(both, both, both)
              .targetPerSecond(100)
              .achievedPerSecond(100)
              .counts(none)
              .throughputCounts(none)
              .build();
      findings.add(new CellFinding(cell(backend).name(), fork, load, null, null, null));
    }
    return findings;
  }

  private static final Plan PLAN =
      Plans.of(
          "test",
          1,
          FORKS,
          LoadSpec.builder(100)
              .warmUp(Duration.ofSeconds(1))
              .measured(Duration.ofSeconds(1))
              .resumeMax(Duration.ofSeconds(1))
              .build(),
          List.of(cell("isr"), cell("raft")),
          null);

  private static Findings both(IntToDoubleFunction isrMs, IntToDoubleFunction raftMs) {
    List<CellFinding> all = findings("isr", isrMs);
    all.addAll(findings("raft", raftMs));
    return new Findings(all, List.of(), List.of(), true);
  }

  private static String verdict(Findings findings, String id) {
    return new LatencyVerdicts(PLAN, findings)
        .figures(DecisionTables.of(PLAN, findings)).stream()
            .map(DescribedFigure::figure)
            .filter(figure -> figure.id().toString().equals(id))
            .map(CitedFigure::note)
            .findFirst()
            .orElseThrow();
  }

  @Test
  void shouldCompareCellsThatAgreeWithThemselves() {
    Findings findings = both(fork -> 1 + 0.001 * fork, fork -> 3 + 0.001 * fork);

    assertThat(new LatencyVerdicts(PLAN, findings).problems().stream().map(Problem::text).toList())
        .isEmpty();
    assertThat(verdict(findings, "verdict/raft-n3-none-100/p50.against-isr")).isEqualTo("slower");
  }

  @Test
  void shouldJudgeSixPairedRepetitionsAlthoughTheHostDoublesEveryOther() {
    Plan plan = Plans.of("test", 1, 6, Loads.withRounds(PLAN.loadSpec(), 5), PLAN.cells(), null);
    List<CellFinding> sliced =
        both(fork -> 1 + fork % 2, fork -> 1.2 * (1 + fork % 2)).cells().stream()
            .filter(found -> found.fork() < 6)
            .map(LatencyVerdictsTest::sliced)
            .toList();
    Findings findings = new Findings(sliced, List.of(), List.of(), true);
    LatencyVerdicts verdicts = new LatencyVerdicts(plan, findings);

    assertThat(verdicts.problems()).isEmpty();
    assertThat(verdicts.figures(DecisionTables.of(plan, findings)))
        .map(DescribedFigure::figure)
        .map(figure -> figure.id() + " " + figure.note())
        .contains(
            "verdict/raft-n3-none-100/p50.against-isr slower",
            "verdict/raft-n3-none-100/p50.against-itself faster",
            "verdict/raft-n3-none-100/p99.against-isr not judged");
  }

  private static CellFinding sliced(CellFinding found) {
    LoadFinding load = Objects.requireNonNull(found.load());
    Slices.Slice slice = new Slices.Slice(1_000, load.p50().valueNs(), List.of());
    Slices slices = new Slices(0, Collections.nCopies(5, slice), null);
    return new CellFinding(
        found.cell(),
        found.fork(),
        SampleLoads.with(load, Map.of("slices", slices)),
        null,
        null,
        null);
  }

  @Test
  void shouldJudgeNothingByACellWhoseRepetitionsDiffer() {
    // given a backend for which every second cluster is twice as slow
    Findings findings = both(fork -> fork % 2 == 0 ? 2 : 1, fork -> 3 + 0.001 * fork);

    assertThat(new LatencyVerdicts(PLAN, findings).problems().stream().map(Problem::text).toList())
        .contains(
            "isr-n3-none-100: NOISE: half of its repetitions are slower than the others at p50");
    assertThat(verdict(findings, "verdict/raft-n3-none-100/p50.against-isr"))
        .isEqualTo("not judged");
  }
}
