package io.rvi.bench.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.render.TextRenderer;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.report.SampleRun;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunJudge;
import io.rvi.bench.run.Trial;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.LogBackend;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Tests what a run prints, and how marks (warnings on a figure or a cell) affect the run's validity
 * and the output of other commands.
 */
@Tag("slow")
final class RunOutputTest {
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final PrintStream stream = new PrintStream(screen, true, UTF_8);
  private final Terminal terminal = new Terminal(stream, stream, false, false, 160);

  @TempDir Path temp;

  @Test
  void shouldFitTheDefaultPlansLatenciesInTheTerminalsWidth() {
    Plan plan = PlanDraft.plan(config()).plan();
    Findings findings = findings(plan, SampleLoads.late(500_000, 5_000_000));

    List<String> summary =
        new RunReport(new RunData(plan, findings, null)).early(RunProgress.width(terminal));
    summary.forEach(terminal::print);
    RunJudge.judge(new RunData(plan, findings, null), config(), false)
        .lines()
        .forEach(
            line -> TextRenderer.wrap(line, RunProgress.width(terminal)).forEach(terminal::say));

    assertThat(screen.toString(UTF_8).lines()).allMatch(line -> line.length() <= 120);
    assertThat(String.join("\n", summary))
        .contains("1 ms*", "10 ms*", "12300 records/s", "sent late", "SENDER LATE");
  }

  @Test
  void shouldNeverShortenOrSkipAFailure() {
    String failure = "FAILED: " + "disk full; ".repeat(30);
    List<Trial> trials = PlanDraft.plan(config()).trials();
    try (RunProgress progress = new RunProgress(terminal)) {
      trials.forEach(trial -> run(progress, trial, failure, true));
    }

    assertThat(screen.toString(UTF_8).lines())
        .hasSameSizeAs(trials)
        .allMatch(line -> line.endsWith(failure));
    RunVerdict verdict = new RunVerdict();
    verdict.add(Severity.DEGRADED, "b");
    verdict.add(Severity.INVALID, "a");
    assertThat(verdict.lines()).containsExactly("INVALID:", "! a", "! b");
  }

  @Test
  void shouldDegradeForAHeadlineFigureButNotForATail() {
    assertThat(validity(SampleLoads.late(0, 0))).isEqualTo(Validity.VALID);
    assertThat(validity(SampleLoads.late(0, 5_000_000))).isEqualTo(Validity.VALID);
    assertThat(validity(SampleLoads.late(500_000, 0))).isEqualTo(Validity.DEGRADED);
    assertThat(validity(SampleLoads.warmed(false, true))).isEqualTo(Validity.DEGRADED);
    assertThat(validity(SampleLoads.warmed(true, false))).isEqualTo(Validity.DEGRADED);
  }

  @Test
  void shouldPrintAMarkWhereverItsFigureIs() throws IOException {
    Bundle bundle = SampleRun.writeCold(temp);
    String figure = "latency/isr-n3-none-1024/append.response.p50";
    String id = BundleText.key(bundle) + "#" + figure;
    String marked = " ms [NOT STEADY]";

    assertThat(rvi("verify")).contains("as it was written");
    assertThat(rvi("show", id)).contains(marked);
    assertThat(rvi("show", "--json", id)).contains("\"NOT_STEADY\"");
    String shown = rvi("show", bundle.id());
    assertThat(shown).contains(" ms*", "NOT STEADY").doesNotContain("G1");
    assertThat(rvi("show", "--all", bundle.id()))
        .contains("Crashes survived", "Times are cold", "G1 for latencies");
    assertThat(rvi("cite", "latest"))
        .startsWith("|")
        .contains("| Median latency", "did not reach a steady state", "Conditions: ")
        .containsOnlyOnce("rvi:");
    assertThat(rvi("show", "latest", "isr", "latency")).startsWith(id + " ");
    assertThat(rvi("cite", id))
        .contains("caution: preview (do not cite); the warm-up did not reach a steady state");
    assertThat(rvi("compare", bundle.id(), bundle.id()))
        .contains("ms*", "did not reach a steady state");
    assertThat(rvi("compare", bundle.id(), bundle.id(), "--all")).contains(marked);
    assertThat(bundle.read("derived/figures.csv")).contains(",ms,,NOT_STEADY");
    assertThat(bundle.read("derived/curves.csv")).containsPattern("response.p90,.*NOT_STEADY");
    assertThat(bundle.read("report/report.html")).contains(marked, "did not reach a steady state");
    assertThat(bundle.read("report/figures/percentiles.svg")).contains("NOT STEADY");
  }

  private Validity validity(LoadFinding load) {
    RunConfig config = config("-P", "repetitions=10");
    Plan plan = PlanDraft.plan(config).plan();
    return RunJudge.judge(new RunData(plan, findings(plan, load), null), config, false).validity();
  }

  private static Findings findings(Plan plan, LoadFinding load) {
    return new Findings(
        plan.cells().stream()
            .map(cell -> new CellFinding(cell.name(), 0, load, null, null, null))
            .toList(),
        List.of(),
        List.of(),
        true);
  }

  private RunConfig config(String... arguments) {
    return CommandLine.populateCommand(new ConfigOptions(), arguments).read(context());
  }

  private String rvi(String... arguments) {
    screen.reset();
    int code =
        new Cli(context())
            .run(Stream.concat(Stream.of(arguments), Stream.of("-o", temp.toString())).toList());
    assertThat(code).as(screen.toString(UTF_8)).isEqualTo(ExitCode.FINE);
    return screen.toString(UTF_8);
  }

  private Context context() {
    return new Context(
        terminal,
        Map.of(),
        ServiceLoader.load(LogBackend.class).stream().map(ServiceLoader.Provider::get).toList());
  }

  @Test
  void shouldDegradeAPreviewOnlyForAFurtherProblem() {
    RunVerdict verdict = new RunVerdict();
    verdict.add(
        new Problem(Severity.DEGRADED, Problem.Scope.LOADS, null, "any", "PREVIEW, preset quick"));

    assertThat(verdict.lines()).containsExactly("PREVIEW, preset quick");
    assertThat(verdict.validity()).isEqualTo(Validity.PREVIEW);
    verdict.cell("any", "cell", "cell").addMarks(List.of(Mark.NOT_STEADY));
    verdict.cell("any", "other", "other").addMarks(List.of(Mark.NOT_STEADY));
    assertThat(verdict.lines())
        .containsExactly("DEGRADED:", "! PREVIEW, preset quick", "! cell, other: NOT STEADY");
  }

  @Test
  void shouldLeaveMarksToTheTableUnlessTheRunFailed() {
    RunVerdict verdict = new RunVerdict();
    verdict.cell("any", "cell", "cell").addMarks(List.of(Mark.CPU_STARVED));
    assertThat(verdict.linesBelowTable()).isEmpty();

    verdict.cell("any", "cell", "cell").addIf(true, Severity.DEGRADED, "appends refused", "full");
    assertThat(verdict.linesBelowTable()).containsExactly("! cell: appends refused: full");

    verdict.add(Severity.UNSAFE, "a record was lost");
    assertThat(verdict.linesBelowTable()).isEqualTo(verdict.lines()).hasSize(4);
  }

  @Test
  void shouldKeepEachTrialToOneLine() {
    List<Trial> trials = Trial.of(PlanDraft.plan(config()).plan());
    try (RunProgress progress = new RunProgress(terminal)) {
      trials.forEach(trial -> run(progress, trial, "a long summary; ".repeat(20), false));
    }

    assertThat(screen.toString(UTF_8).lines())
        .hasSizeBetween(1, trials.size())
        .allMatch(line -> line.length() <= 120);
  }

  private static void run(RunProgress progress, Trial trial, String summary, boolean hasFailed) {
    progress.began(trial.name(), "measuring", 1, 1);
    progress.ended(trial, summary, hasFailed);
  }
}
