package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.run.FleetRecord;
import io.rvi.bench.run.RunJudge;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.LogBackend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Checks that when one of several cells fails, the table keeps that cell's row and marks it as
 * failed, and the run fails.
 */
final class FailedCellTest {
  @Test
  void shouldKeepTheRowOfACellThatFailedAndEndTheRunAsInvalid() {
    List<Cell> cells = List.of(cell(1), cell(3));
    LoadSpec loadSpec =
        LoadSpec.builder(100)
            .warmUp(Duration.ofSeconds(1))
            .measured(Duration.ofSeconds(1))
            .resumeMax(Duration.ofSeconds(1))
            .build();
    Plan plan = Plans.of("test", 1, 1, loadSpec, cells, null);
    List<CellFinding> found =
        cells.stream()
            .map(c -> new CellFinding(c.name(), 0, null, null, null, "node 1: port in use"))
            .toList();
    Findings findings = new Findings(found, List.of(), List.of(), true);
    DecisionTable table =
        DecisionTables.of(plan, RunFiles.read(RunFiles.write(findings), Findings.class));
    RunConfig config = config("flush=none");

    RunVerdict verdict = RunJudge.judge(new RunData(plan, findings, null), config, false);

    assertThat(verdict.validity()).isEqualTo(Validity.INVALID);
    assertThat(ExitCode.of(verdict)).isEqualTo(ExitCode.RUN_INVALID);
    assertThat(verdict.reasons()).contains("memory-n3-none-1024: FAILED: node 1: port in use");
    assertThat(table.rows()).hasSize(2);
    assertThat(table.rows())
        .filteredOn(row -> row.cell().equals("memory-n3-none-1024"))
        .singleElement()
        .satisfies(row -> assertThat(row.marks()).contains("FAILED: node 1: port in use"))
        .satisfies(row -> assertThat(row.load().p50().value()).isNull());
  }

  @Test
  void shouldNotPassOffAnFsyncInMemoryAsOneOfADisk() {
    LoadSpec loadSpec = LoadSpec.builder(100).measured(Duration.ofSeconds(1)).build();
    Plan plan = Plans.of("test", 1, 1, loadSpec, List.of(cell(1)), null);
    Findings findings = new Findings(List.of(), List.of(), List.of(), true);

    String reason = "node data lies in memory, where fsync costs nothing";

    assertThat(
            RunJudge.judge(new RunData(plan, findings, null), config("flush=group"), true)
                .reasons())
        .contains(reason);
    assertThat(
            RunJudge.judge(new RunData(plan, findings, null), config("flush=group"), false)
                .reasons())
        .doesNotContain(reason);
    assertThat(
            RunJudge.judge(new RunData(plan, findings, null), config("flush=none"), true).reasons())
        .doesNotContain(reason);
  }

  @Test
  void shouldDegradeARunIfAnyHostHasACpuQuota() throws IOException {
    assertThat(reasonsOnHosts("{}", "{\"machine\": {\"cpuQuota\": 2.0}}"))
        .contains("a host has a CPU quota");
    assertThat(reasonsOnHosts("{}", "{}")).doesNotContain("a host has a CPU quota");
  }

  private static List<String> reasonsOnHosts(String... environments) throws IOException {
    LoadSpec loadSpec = LoadSpec.builder(100).measured(Duration.ofSeconds(1)).build();
    Plan plan = Plans.of("test", 1, 1, loadSpec, List.of(cell(1)), null);
    RunData run = new RunData(plan, new Findings(List.of(), List.of(), List.of(), true), null);
    Calibration.Sample time = new Calibration.Sample(1, List.of(0.5), List.of(1.0));
    Calibration times = new Calibration(time, time, time, 1, null);
    List<FleetRecord.Machine> machines =
        Stream.of(environments)
            .map(one -> new FleetRecord.Machine("host", "proxy", Json.parse(one), times, ""))
            .toList();
    FleetRecord hosts = new FleetRecord(2, machines, List.of(), List.of(), null);
    return RunJudge.judge(run, config("flush=none"), hosts).reasons();
  }

  private static Cell cell(int replicas) {
    return new Cell("memory", replicas, Flush.NONE, 1_024, Topology.EMBEDDED, Map.of(), false);
  }

  private static RunConfig config(String property) {
    ConfigOptions options =
        CommandLine.populateCommand(new ConfigOptions(), "-P", "backend=memory", "-P", property);
    PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
    Terminal terminal = new Terminal(out, out, false, false, 120);
    return options.read(new Context(terminal, Map.of(), backends()));
  }

  private static List<LogBackend> backends() {
    return ServiceLoader.load(LogBackend.class).stream().map(ServiceLoader.Provider::get).toList();
  }
}
