package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.FirstScreen;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a run and the JMH benchmarks measure the same cells of one file. */
@Tag("slow")
final class OneMeaningTest {
  private static final Pattern CELL = Pattern.compile("[a-z]+-n\\d(-m\\d)?-[a-z]+-\\d+");
  private static final List<String> BENCHMARKS =
      List.of("FailuresTolerated", "LatencyByReplicas", "AppendLatency");

  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: [1, 2] / min.insync.replicas: 2 / flush: none | isr skips replicas=1 | isr-n2-m2-none-1024 raft-n1-none-1024 raft-n2-none-1024
          backend: isr / replicas: [3, 5] / min.insync.replicas: [2, 4] / flush: none | isr skips replicas=3 | isr-n3-m2-none-1024 isr-n5-m2-none-1024 isr-n5-m4-none-1024
          replicas: 3 / min.insync.replicas: 4 / flush: none | isr skips replicas=3 | raft-n3-none-1024
          backend: [isr, ratis] / replicas: 3 / flush: [none, group] | ratis skips flush=none | isr-n3-none-1024 isr-n3-group-1024 ratis-n3-group-1024
          backend: raft / replicas: 3 / flush: none / recordBytes: [1KiB, 2MiB] | raft skips recordBytes=2097152 | raft-n3-none-1024
          """)
  void shouldSkipTheSameCellsEverywhere(String yaml, String note, String cells) throws IOException {
    Path file = write(yaml);

    PlannedRun run = planned(file);

    assertThat(run.plan().cells()).map(Cell::name).containsOnly(cells.split(" ", -1));
    assertThat(run.inputs().deviations().ofTable()).anyMatch(line -> line.startsWith(note));
    for (String benchmark : BENCHMARKS) {
      Typed plan = Typed.rvi("plan", benchmark, "-c", file.toString());
      assertThat(plan.code()).as(plan.err()).isEqualTo(ExitCode.FINE);
      assertThat(plan.err()).contains(note);
      assertThat(CELL.matcher(plan.out()).results().map(MatchResult::group))
          .as(benchmark)
          .containsOnly(cells.split(" ", -1));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"outage", "slow", "rate", "durability", "detection", "deployment", "distance"})
  void shouldSkipAnImpossibleCellInEveryExperiment(String experiment) throws IOException {
    PlannedRun run =
        planned(write("replicas: [3, 5] / min.insync.replicas: 4 / experiment: " + experiment));

    assertThat(run.trials().stream().flatMap(trial -> trial.cells().stream()))
        .isNotEmpty()
        .allMatch(cell -> cell.minInSync() <= cell.replicas());
    assertThat(run.inputs().deviations().ofTable())
        .anyMatch(line -> line.startsWith("isr skips replicas=3"));
  }

  @Test
  void shouldSayBelowTheTableWhatWasLeftOut() throws IOException {
    Deviations found =
        planned(write("replicas: [1, 3] / min.insync.replicas: 2")).inputs().deviations();
    ReportData data = StoredReport.data(Bundle.open(Checkout.bundle("20261229T040646Z-398d9547")));

    assertThat(table(data.withDeviations(RunFiles.write(found))))
        .containsSubsequence("| :-- |", "isr was not run with replicas=1 at min ISR 2, because");
    assertThat(table(data.withDeviations("{\"version\": 1, \"settings\": [], \"durability\": []}")))
        .isEqualTo(table(data));
  }

  private static String table(ReportData data) {
    return new FirstScreen(Analyses.all(), data).quotation("");
  }

  @Test
  void shouldRefuseAFileThatLeavesNothingToRun() throws IOException {
    assertRefused(
        write("backend: isr / replicas: 3 / min.insync.replicas: [4, 5]"), "exceeds replicas 3");
  }

  @Test
  void shouldRefuseAnAbsurdSweep() throws IOException {
    String sizes =
        IntStream.range(100, 5100).mapToObj(size -> size + "B").collect(Collectors.joining(", "));

    assertRefused(
        write("replicas: 3 / flush: none / recordBytes: [" + sizes + "]"), "10,000 cells");
  }

  private static void assertRefused(Path file, String reason) {
    assertThat(Typed.rvi("plan", "-c", file.toString()).errors(ExitCode.CONFIGURATION))
        .isNotEmpty()
        .allMatch(error -> error.contains(reason));
    for (String benchmark : BENCHMARKS) {
      assertThat(Typed.rvi("plan", benchmark, "-c", file.toString()).errors(ExitCode.USAGE))
          .isNotEmpty()
          .allMatch(error -> error.contains(reason));
    }
  }

  private Path write(String yaml) throws IOException {
    return Files.writeString(temp.resolve("mine.yaml"), yaml.replace(" / ", "\n"));
  }

  private static PlannedRun planned(Path file) {
    return PlanDraft.plan(
        new RunConfigReader(Lab.backends()).read(new ConfigSources(file, Map.of(), List.of())));
  }
}
