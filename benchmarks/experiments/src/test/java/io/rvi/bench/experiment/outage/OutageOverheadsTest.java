package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.analysis.TrialMeans;
import io.rvi.bench.claims.OutageClaims;
import io.rvi.bench.figure.Claims;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.finding.OutageFinding.Trial;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.OutagePlan;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.report.RunReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests how synthetic outages are split into the time spent waiting for a timer and the remaining
 * overhead.
 */
final class OutageOverheadsTest {
  private static final OutageEvent KILL = OutageEvent.LEADER_KILL;

  private static Trial trial(long outageMs, boolean ended, String timer, @Nullable Double ms) {
    return new Trial(
        KILL,
        "kill",
        "made up",
        null,
        false,
        new OutageFinding.Times(0, 0, 0, 0, null, null, null),
        new OutageFinding.Gap(0, outageMs * 1_000_000, ended, 1, null, null),
        new OutageFinding.Setup(1, 7_000_000, timer, ms));
  }

  private static OutageOverheads.Row row(Trial... trials) {
    return OutageOverheads.row("cell", KILL, List.of(List.of(trials)), new TrialMeans(1, true));
  }

  @Test
  void shouldSubtractFromEachTrialTheTimerThatGovernedIt() {
    OutageOverheads.Row row =
        row(trial(700, true, "session", 600.0), trial(680, true, "lag", 660.0));

    assertThat(row.timerName()).isEqualTo("lag or session");
    assertThat(Stream.of(row.mean(), row.timer(), row.overhead()).map(figure -> figure.value()))
        .containsExactly(690.0, 630.0, 60.0);
  }

  @Test
  void shouldGiveOnlyABoundOrNothingWhereWritesDidNotResume() {
    Trial open = trial(5_000, false, "session", 600.0);

    assertThat(row(open, trial(700, true, "session", 600.0)).overhead().text())
        .isEqualTo(">= 2250 ms");
    assertThat(row(open).overhead().value()).isNull();
  }

  @Test
  void shouldNotSplitAnOutageWhoseTimerIsUnknown() {
    OutageOverheads.Row row = row(trial(700, true, "unknown", null));

    assertThat(row.mean().value()).isEqualTo(700);
    assertThat(row.timer().value()).isNull();
    assertThat(row.overhead().value()).isNull();
  }

  @Test
  void shouldUseMeansAndOverheadsOnlyUnderTheCurrentRules() {
    List<OutagePlan.Scope> scopes =
        Stream.of("isr", "raft")
            .map(name -> new Cell(name, 3, Flush.NONE, 128, Topology.PROCESSES, Map.of(), false))
            .map(cell -> new OutagePlan.Scope(cell, 1, 10, null))
            .toList();
    LoadSpec loadSpec =
        LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(0).build();
    Plan plan = Plans.of("test", 1, 1, loadSpec, List.of(), new OutagePlan(scopes, 100, null));
    // Both backends have the same mean, but raft has the lower median.
    List<OutageFinding> clusters =
        List.of(
            cluster("isr", 700, 700, 700, 700, 700, 700, 700, 700, 700, 700),
            cluster("raft", 500, 500, 500, 500, 500, 500, 1000, 1000, 1000, 1000));
    Findings found = new Findings(List.of(), List.of(), clusters, true);

    Map<String, String> now = new RunReport(new RunData(plan, found, null)).files();
    assertThat(now.get("outage-overheads.csv"))
        .contains("raft-n3-none-128,leader-kill,700", ",false,timeout,600");
    assertThat(now.get("outage-trials.csv")).contains("phase_ms", ",1,7", ",timeout,600");
    assertThat(seen(plan, found)).startsWith("ratio of means 1.00");

    Map<String, String> before =
        new RunReport(new RunData(Plans.withRules(plan, 4), found, null)).files();
    assertThat(before).doesNotContainKey("outage-overheads.csv");
    assertThat(before.get("outage-trials.csv")).isEqualTo(now.get("outage-trials.csv"));
    assertThat(seen(Plans.withRules(plan, 4), found)).startsWith("ratio of medians 1.40");
  }

  private static OutageFinding cluster(String backend, long... outagesMs) {
    List<Trial> trials =
        LongStream.of(outagesMs).mapToObj(ms -> trial(ms, true, "timeout", 600.0)).toList();
    return new OutageFinding(backend + "-n3-none-128", 0, 1, 600, trials, null, null, null);
  }

  private static String seen(Plan plan, Findings found) {
    return new OutageClaims(new RunData(plan, found, null))
        .judge().stream()
            .filter(claim -> claim.id().equals("C34"))
            .map(Claims.Claim::seen)
            .findFirst()
            .orElseThrow();
  }
}
