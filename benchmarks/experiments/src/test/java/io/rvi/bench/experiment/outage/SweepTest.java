package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.api.TopicDescription;
import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.FigureIndex;
import io.rvi.bench.analysis.TrialMeans;
import io.rvi.bench.claims.LagLimitClaim;
import io.rvi.bench.experiment.outage.SweepFinding.Level;
import io.rvi.bench.experiment.outage.SweepFinding.Pause;
import io.rvi.bench.experiment.outage.SweepFinding.Role;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Claims.Status;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the figures that are derived from made-up pauses and kills. */
final class SweepTest {
  private static final Cell CELL =
      new Cell("isr", 3, Flush.NONE, 128, Topology.PROCESSES, Map.of(), false);

  /**
   * Builds the results for one failure detection time, with ten pauses and three kills per role
   * (leader and follower). Of each role's pauses, the first {@code alarms} cause a false alarm.
   * That is a failover for the leader, and an eviction from the ISR for a follower.
   */
  private static Level level(long detectionMs, double timerMs, long outageMs, int alarms) {
    List<Pause> pauses = new ArrayList<>();
    List<OutageFinding.Trial> kills = new ArrayList<>();
    for (Role role : Role.values()) {
      for (int i = 0; i < 10; i++) {
        boolean leads = role == Role.LEADER;
        pauses.add(new Pause(role, "n1", 0, 0, 0, 0, 1, i < alarms && leads, i < alarms && !leads));
      }
      for (int i = 0; i < 3; i++) {
        kills.add(
            new OutageFinding.Trial(
                role.kill,
                "kill",
                "made up",
                null,
                false,
                new OutageFinding.Times(0, 0, 0, 0, null, null, null),
                new OutageFinding.Gap(0, (outageMs - 1 + i) * 1_000_000, true, 1, null, null),
                new OutageFinding.Setup(0, 0, "timer", timerMs)));
      }
    }
    return new Level(detectionMs, pauses, kills, null, null);
  }

  private static List<SweepFinding> twice(Level... levels) {
    return List.of(
        new SweepFinding(CELL.name(), 0, 1, 300, List.of(levels)),
        new SweepFinding(CELL.name(), 1, 1, 300, List.of(levels)));
  }

  private static CitedFigure figure(List<SweepFinding> found, String metric) {
    return new FigureIndex(
            DescribedFigure.figures(
                DetectionAnalysis.figures(SweepRow.of(found, new TrialMeans(1, true)))))
        .find(new FigureId("detection", CELL.name(), metric))
        .orElseThrow();
  }

  @Test
  void shouldPoolRepetitionsAndBoundWhatWasNeverSeen() {
    List<SweepFinding> found = twice(level(600, 600, 700, 0), level(200, 200, 300, 4));

    assertThat(figure(found, "200ms.leader.failovers").value()).isEqualTo(8);
    assertThat(figure(found, "200ms.leader.evictions").value()).isZero();
    assertThat(figure(found, "200ms.follower.evictions").value()).isEqualTo(8);
    assertThat(figure(found, "200ms.follower.outage").value()).isEqualTo(300);
    assertThat(figure(found, "200ms.follower.false-alarms"))
        .returns(40.0, CitedFigure::value)
        .returns("8 of 20 pauses of 300 ms", CitedFigure::note);
    assertThat(figure(found, "600ms.leader.false-alarms").high()).isCloseTo(16.1, within(0.1));
  }

  @Test
  void shouldGiveMeansStudentsIntervalForTheMeasuredClusters() {
    List<SweepFinding> found = twice(level(200, 200, 300, 4));

    // The outages are 299, 300 and 301 ms, twice each, so the margin is 2.571 * sqrt(0.8 / 6).
    assertThat(figure(found, "200ms.leader.outage").high()).isCloseTo(300.939, within(0.001));
    assertThat(List.of("outage", "stall", "false-alarms"))
        .allSatisfy(
            metric ->
                assertThat(figure(found, "200ms.leader." + metric).labelledInterval())
                    .endsWith("for the measured clusters only"));
  }

  @Test
  void shouldRecommendNoTimeBelowOneWithAnAlarmOrWithoutData() {
    Level clean = level(200, 200, 300, 0);
    Level longest = level(900, 900, 990, 0);
    Level failed = new Level(400, List.of(), List.of(), null, "did not start");
    Level alarmed = level(400, 400, 500, 1);

    assertThat(figure(twice(clean, longest), DetectionAnalysis.SHORTEST).value()).isEqualTo(200);
    assertThat(figure(twice(clean, alarmed, longest), DetectionAnalysis.SHORTEST).value())
        .isEqualTo(900);
    assertThat(figure(twice(clean, failed, longest), DetectionAnalysis.SHORTEST).value())
        .isEqualTo(900);
    assertThat(figure(twice(clean, alarmed), DetectionAnalysis.SHORTEST).value()).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "180, 200, 10, 0, CONFIRMED",
    "180, 200, 1, 0, INCONCLUSIVE",
    "180, 200, 0, 10, REFUTED",
    "180, 900, 10, 0, REFUTED",
    "660, 700, 0, 0, NOT_RUN"
  })
  void shouldJudgeBothHalvesOfTheLagLimitClaim(
      double lagMs, long outageMs, int evictions, int evictionsAtLongest, Status status) {
    LoadSpec loadSpec =
        LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(0).build();
    Plan plan =
        Plans.of("test", 1, 1, loadSpec, List.of(CELL), null)
            .withExtras(List.of(new Plan.Extra("detection", CELL, 0)));
    List<SweepFinding> found =
        twice(level(200, lagMs, outageMs, evictions), level(600, 660, 700, evictionsAtLongest));

    assertThat(LagLimitClaim.judge(plan, found).status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 4, true, false, false",
    "true, 4, false, false, true",
    "true, 5, true, true, false",
    "false, 4, false, false, false"
  })
  void shouldRememberAnAlarmThatALaterPollNoLongerShows(
      boolean hasLeader, long epoch, boolean isInSync, boolean failover, boolean eviction) {
    PauseReaction alarms = new PauseReaction(new NodeId(2), 4);

    alarms.see(poll(hasLeader, epoch, isInSync));
    alarms.see(poll(true, 4, true));

    assertThat(List.of(alarms.failover(), alarms.eviction())).containsExactly(failover, eviction);
  }

  private static TopicDescription.Partition poll(boolean hasLeader, long epoch, boolean isInSync) {
    List<NodeId> all = List.of(new NodeId(1), new NodeId(2));
    Optional<NodeId> leader = Optional.of(all.get(0)).filter(node -> hasLeader);
    Set<NodeId> inSync = Set.copyOf(all.subList(0, isInSync ? 2 : 1));
    return new TopicDescription.Partition(0, leader, epoch, all, inSync, 0, 0, List.of());
  }

  @Test
  void shouldNotJudgeTheLagLimitWhereTheSweepChangesTheSessionToo() {
    Cell kafka = new Cell("kafka", 3, Flush.NONE, 128, Topology.PROCESSES, Map.of(), false);
    LoadSpec loadSpec =
        LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(0).build();
    Plan plan =
        Plans.of("test", 1, 1, loadSpec, List.of(kafka), null)
            .withExtras(List.of(new Plan.Extra("detection", kafka, 0)));
    List<Level> levels = List.of(level(200, 180, 200, 10), level(600, 660, 700, 0));
    List<SweepFinding> found =
        List.of(
            new SweepFinding(kafka.name(), 0, 1, 300, levels),
            new SweepFinding(kafka.name(), 1, 1, 300, levels));

    assertThat(LagLimitClaim.judge(plan, found).status()).isEqualTo(Status.NOT_RUN);
  }
}
