package io.rvi.bench.experiment.slow;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.analysis.SlowRow;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.finding.SlowFinding.Roles;
import io.rvi.bench.finding.SlowFinding.Window;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.ScriptedLog;
import io.rvi.bench.load.VirtualClock;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.SlowFindings;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Trial;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Checks that the reported effects of slow followers and a cut link are derived from the findings.
 */
class SlowTest {
  private static final long ONE_MS_NS = 1_000_000;
  private static final long ONE_S_NS = 1_000 * ONE_MS_NS;
  private static final List<SlowLevel> LEVELS =
      List.of(
          SlowFindings.delay(5, 1),
          SlowFindings.delay(100, 1),
          SlowFindings.delay(100, 2),
          SlowFindings.delay(100, 3),
          new SlowLevel(SlowLevel.Kind.PAUSES, 300, 1),
          new SlowLevel(SlowLevel.Kind.LINK_CUT, 60_000, 1));

  private final VirtualClock clock = new VirtualClock();

  private static Plan plan() {
    return SlowFindings.plan(LEVELS);
  }

  @Test
  void shouldPlanEveryLevelOfEachClusterThatACellCanHave() {
    List<Step> steps = plan().steps();

    assertThat(steps).hasSize(4 * 3);
    for (Step step : steps) {
      int replicas = ((Step.SlowStep) step).cell().replicas();
      assertThat(((Step.SlowStep) step).levels())
          .containsExactlyInAnyOrderElementsOf(
              LEVELS.stream().filter(level -> level.followers() < replicas).toList());
    }
    assertThat(Plans.time(Trial.times(Trial.of(plan()), trial -> 1)))
        .as("4 cells, 3 clusters, 5 or 6 levels of 15 s and more, one of 65 s")
        .isBetween(Duration.ofSeconds(1_600), Duration.ofSeconds(2_000));
  }

  @Test
  void shouldReadAWindowOffTheAppendsThatWereMeantForIt() throws Exception {
    // given one second of responses in 1 ms, one second of responses in 20 ms, and then none
    OperationLog operations =
        answering(
            sentNs ->
                sentNs < ONE_S_NS
                    ? sentNs + ONE_MS_NS
                    : sentNs < 2 * ONE_S_NS ? sentNs + 20 * ONE_MS_NS : 60 * ONE_S_NS);

    assertThat(SlowTiming.window(operations, 0, ONE_S_NS))
        .isEqualTo(new Window(1_000, 1_000, 999, ONE_MS_NS, ONE_MS_NS));
    Window slow = SlowTiming.window(operations, ONE_S_NS, 2 * ONE_S_NS);
    assertThat(slow.p50Ns()).isEqualTo(20 * ONE_MS_NS);
    assertThat(slow.acked()).isEqualTo(1_000);
    assertThat(slow.ackedWithin()).isBetween(979L, 982L);
    Window over = SlowTiming.window(operations, ONE_S_NS, 3 * ONE_S_NS);
    assertThat(over.intended()).isEqualTo(2_000);
    assertThat(over.acked()).isEqualTo(1_000);
    assertThat(over.p50Ns()).isEqualTo(20 * ONE_MS_NS);
    assertThat(over.p99Ns()).isNull();
  }

  private OperationLog answering(LongUnaryOperator script) throws InterruptedException {
    long origin = clock.nowNs();
    OpenLoopPlan plan =
        new OpenLoopPlan(
            new Arrivals.Constant(1_000),
            Duration.ZERO,
            Duration.ofSeconds(4),
            100_000,
            Duration.ofSeconds(10));
    ScriptedLog log =
        new ScriptedLog(clock, sentNs -> origin + script.applyAsLong(sentNs - origin));
    return new OpenLoop(plan, log, clock).run().operations();
  }

  private static TopicDescription.Partition seen(int leader, long epoch, int... inSync) {
    Set<NodeId> set = new HashSet<>();
    for (int node : inSync) {
      set.add(new NodeId(node));
    }
    return new TopicDescription.Partition(
        0,
        leader == 0 ? Optional.empty() : Optional.of(new NodeId(leader)),
        epoch,
        List.of(new NodeId(1), new NodeId(2), new NodeId(3)),
        set,
        0,
        0,
        List.of());
  }

  @Test
  void shouldCountEachEvictionReturnAndChangeOfLeader() {
    RoleCount count = new RoleCount();

    count.look(seen(1, 4, 1, 2, 3));
    count.look(seen(1, 4, 1, 3));
    count.look(seen(1, 4, 1, 2, 3));
    assertThat(count.take(9)).isEqualTo(new Roles(1, 1, 0, 0, 3, 9));

    count.look(seen(0, 5));
    count.look(seen(3, 6, 3));
    count.look(seen(1, 7, 1, 2, 3));
    assertThat(count.take(9)).isEqualTo(new Roles(2, 2, 2, 3, 3, 9));
    assertThat(count.take(9)).isEqualTo(new Roles(0, 0, 0, 0, 0, 9));
  }

  @Test
  void shouldShowTheWorstTrialOfACutLinkAndLeaveOutWhatDidNotLand() {
    SlowLevel cut = LEVELS.get(LEVELS.size() - 1);
    Cell cell = SlowFindings.cell("raft", 3);
    List<SlowFinding> good =
        SlowFindings.three(cell, cut, 1, new Roles(0, 0, 1, 1, 100, ONE_MS_NS), 60);
    SlowFinding.Level level = good.get(0).levels().get(0);
    SlowFinding bad =
        new SlowFinding(
            cell.name(),
            1,
            7,
            600,
            List.of(
                new SlowFinding.Level(
                    cut,
                    "cut",
                    "5 bytes passed",
                    "did not land",
                    level.times(),
                    SlowFindings.QUIET,
                    new Roles(0, 0, 9, 9, 100, ONE_MS_NS),
                    level.before(),
                    level.during(),
                    level.settled())),
            null,
            null,
            null,
            null);

    SlowRow row = SlowRow.of(plan(), SlowFindings.findings(good, List.of(bad))).get(0);

    assertThat(row.trials()).isEqualTo(3);
    assertThat(row.voids()).isEqualTo(1);
    assertThat(row.leaderChangesMost()).isEqualTo(1);
    assertThat(row.ackedSettled()).isEqualTo(0.99);
  }
}
