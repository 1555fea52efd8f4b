package io.rvi.bench.experiment.slow;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.SlowFinding;
import io.rvi.bench.finding.SlowFinding.Roles;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.SlowFindings;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the trials that repeat the follower delays with the same in-flight windows for both
 * backends: when they are planned, and which figures are derived from them.
 */
final class MatchedWindowsTest {
  @TempDir Path bundle;

  private static List<Plan.Extra> planned(String... properties) {
    List<String> all = new ArrayList<>(List.of("experiment=slow", "outageRatePerSecond=100"));
    all.addAll(List.of(properties));
    ConfigSources sources = new ConfigSources(null, Map.of(), all);
    return PlanDraft.plan(new RunConfigReader(Lab.backends()).read(sources)).plan().extras();
  }

  @ParameterizedTest
  @CsvSource({
    "slowDelays=100ms, 40",
    "slowDelays=1ms, 5",
    "slowDelays=10s, 1024",
    "inFlight=64, 64",
    "replicationWindow=2, 40",
    "isr.replica.fetch.in.flight=4, 40"
  })
  void shouldGiveBothBackendsTheSameWindowsWhateverWasConfigured(String property, String inFlight) {
    assertThat(planned(property, "repetitions=2", "linger=1ms"))
        .hasSize(4)
        .extracting(trial -> trial.cell().settings())
        .containsOnly(Map.of("replicationWindow", "8", "inFlight", inFlight, "linger", "1ms"));
  }

  @ParameterizedTest
  @CsvSource({"slowMatchedWindows=false", "slowFollowers=3"})
  void shouldPlanNoneWhenTurnedOffOrWithoutADelay(String property) {
    assertThat(planned(property)).isEmpty();
  }

  @Test
  void shouldLeaveOutABackendThatStatesNoWindow() {
    assertThat(planned("backend=isr,memory", "topology=embedded", "allow=retries,leaderPlacement"))
        .extracting(trial -> trial.cell().backend())
        .containsExactly("isr");
  }

  @ParameterizedTest
  @CsvSource({
    "isr,  3, 1, 469, 225, 200, 244",
    "raft, 3, 1, 1,   2,   0,   -1",
    "raft, 3, 2, 300, 210, 200, 90",
    "raft, 5, 2, 0,   0,   0,   0"
  })
  void shouldSplitTheAddedLatencyByCause(
      String backend,
      int replicas,
      int followers,
      long added,
      long matched,
      double protocol,
      double windows)
      throws IOException {
    Cell cell = SlowFindings.cell(backend, replicas);
    SlowLevel level = SlowFindings.delay(100, followers);
    RunData run =
        run(cell, level, added, SlowFindings.one(cell, level, matched, SlowFindings.QUIET, 10));

    assertThat(split(run))
        .extracting(CitedFigure::value)
        .containsExactly((double) added, protocol, windows, added - protocol - windows);
  }

  @Test
  void shouldNotBlameTheWindowsForAnEviction() throws IOException {
    Cell cell = SlowFindings.cell("isr", 3);
    SlowLevel level = SlowFindings.delay(100, 1);
    Roles evicted = new Roles(1, 0, 0, 0, 100, 1);

    assertThat(split(run(cell, level, 469, SlowFindings.one(cell, level, 0, evicted, 10))))
        .hasSize(4)
        .allMatch(figure -> figure.value() == null && figure.note().contains("in-sync set"));
  }

  @Test
  void shouldInvalidateARunWhoseMatchedTrialFailed() throws IOException {
    Cell cell = SlowFindings.cell("isr", 3);
    SlowFinding failed =
        new SlowFinding(cell.name(), 0, 7, 600, List.of(), null, null, "no leader", null);
    RunData run = run(cell, SlowFindings.delay(100, 1), 469, failed);
    RunVerdict verdict = new RunVerdict();

    new SlowExperiment().judge(run, verdict);

    assertThat(verdict.validity()).isEqualTo(Validity.INVALID);
    assertThat(verdict.sentence()).contains("matched windows, cluster 1: FAILED: no leader");
    assertThat(split(run)).isEmpty();
    assertThat(new SlowExperiment().tables(run)).hasSize(3);
  }

  private static List<CitedFigure> split(RunData run) {
    return new SlowExperiment()
        .figures(run).stream()
            .map(DescribedFigure::figure)
            .filter(figure -> figure.id().metric().contains(".added"))
            .toList();
  }

  private RunData run(Cell cell, SlowLevel level, long addedMs, SlowFinding matched)
      throws IOException {
    Path directory =
        Files.createDirectories(bundle.resolve("raw/" + RunData.place(cell.name(), 0)));
    Files.writeString(directory.resolve("slow.json"), RunFiles.write(matched));
    Plan plan =
        SlowFindings.plan(List.of(level)).withExtras(List.of(new Plan.Extra("slow", cell, 0)));
    return new RunData(
        plan, SlowFindings.findings(SlowFindings.three(cell, level, addedMs)), bundle);
  }
}
