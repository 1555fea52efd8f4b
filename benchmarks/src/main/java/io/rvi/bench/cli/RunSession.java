package io.rvi.bench.cli;

import io.rvi.bench.campaign.FaultFinding;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.experiment.DecisionTable;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.bench.internal.engine.PlannedRun;
import io.rvi.bench.internal.engine.RunInputs;
import io.rvi.bench.internal.engine.StepRunner;
import io.rvi.bench.internal.engine.Task;
import io.rvi.bench.internal.engine.Verdict;
import io.rvi.bench.internal.experiments.faults.FaultTrials;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Calibration;
import io.rvi.bench.report.Conditions;
import io.rvi.bench.report.Derived;
import io.rvi.bench.report.FaultFiles;
import io.rvi.bench.report.FaultTable;
import io.rvi.bench.report.Rederivation;
import io.rvi.bench.report.ReportFiles;
import io.rvi.bench.report.RunJson;
import io.rvi.bench.report.RunSummary;
import io.rvi.bench.report.SideTable;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleIndex;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.Environment;
import io.rvi.bench.result.Section;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One run, from its plan to its closed bundle. */
final class RunSession {
  private static final int JMH_FORKS = 1;

  private final Context context;
  private final RunConfig config;
  private final @Nullable Path file;
  private final ParitySheet parity;
  private final PlannedRun planned;
  private final WorkPlace workPlace;
  private @Nullable Path bundle;

  RunSession(Context context, RunConfig config, @Nullable Path file) {
    this.context = context;
    this.config = config;
    this.file = file;
    this.parity = ParitySheet.of(config, context.backends());
    this.planned = PlanDraft.plan(config);
    this.workPlace = new WorkPlace(config.work());
  }

  /**
   * Runs.
   *
   * @param json whether the decision table is printed as JSON
   * @return the exit code
   */
  int run(boolean json) throws IOException, StartException, InterruptedException {
    planned.notes().forEach(note -> context.terminal().say("note: " + note));
    workPlace.open();
    try {
      Calibration calibration = new MachineCheck(config).calibrate();
      return run(
          planned.plan().withDifferences(parity.differences()).withCalibration(calibration),
          calibration,
          json);
    } finally {
      workPlace.close();
    }
  }

  /** The directory of the bundle that was written; empty before. */
  Optional<Path> bundle() {
    return Optional.ofNullable(bundle);
  }

  private int run(Plan plan, Calibration calibration, boolean json)
      throws IOException, StartException, InterruptedException {
    BundleWriter writer =
        BundleWriter.create(
            config.output(), Instant.now(), RunJson.write(plan).getBytes(StandardCharsets.UTF_8));
    bundle = writer.directory();
    int steps = plan.steps().size() + plan.extras().size();
    context.terminal().say(steps + " steps; bundle " + writer.directory());
    try {
      RunInputs.write(writer, planned, file, parity, calibration, VersionProvider.version());
      return measure(plan, writer, json);
    } catch (IOException | StartException | RuntimeException | Error e) {
      abandonAfter(e, writer);
      throw e;
    }
  }

  /** The first failure is what the user is told; a second one on the way out goes with it. */
  private static void abandonAfter(Throwable failure, BundleWriter writer) {
    try {
      writer.abandon("it failed: " + failure.getMessage());
    } catch (BundleException e) {
      failure.addSuppressed(e);
    }
  }

  private int measure(Plan plan, BundleWriter writer, boolean json)
      throws IOException, StartException, InterruptedException {
    Findings findings;
    boolean finished;
    try (Lab lab = Lab.open(config.work());
        RunProgress progress = new RunProgress(context.terminal())) {
      StepRunner runner =
          new StepRunner(
              lab,
              config.work(),
              spec -> PlannedRun.tune(config, spec),
              (step, name) -> writer.raw(RunData.place(step.name(), step.fork()) + name));
      Interruption interruption =
          new Interruption(context.terminal(), writer, runner::findings, progress, workPlace);
      interruption.arm();
      try {
        shareClasses(lab, progress);
        findings = runner.run(plan, progress);
        new JmhSession(writer, config.work(), JMH_FORKS, plan.shape().warmUpLimits().max())
            .run(planned.jmhCells(), progress);
        runExtras(plan, runner, progress);
      } catch (UncheckedIOException e) {
        throw new BundleException(
            "cannot write to " + writer.directory() + ": " + e.getMessage(), e);
      } finally {
        finished = interruption.disarm();
      }
    }
    return finished ? conclude(plan, findings, writer, json) : ExitCode.INTERRUPTED;
  }

  private void runExtras(Plan plan, StepRunner runner, RunProgress progress)
      throws InterruptedException {
    int number = 0;
    for (Map.Entry<Plan.Extra, Task> extra : planned.extras().entrySet()) {
      number++;
      String line = runner.run(plan, plan.steps().size() + number, List.of(extra.getValue()));
      String position = extra.getKey().experiment() + " " + number + "/" + plan.extras().size();
      progress.say("[" + position + "] " + extra.getKey().cell().name() + ": " + line);
    }
  }

  /** Servers that start in half the time leave the cores to what is measured. */
  private void shareClasses(Lab lab, RunProgress progress) throws InterruptedException {
    if (config.topology() != Topology.PROCESSES) {
      return;
    }
    try {
      lab.shareClasses();
    } catch (IOException e) {
      progress.say("note: servers start slowly: " + e.getMessage());
    }
  }

  private int conclude(Plan plan, Findings findings, BundleWriter writer, boolean json)
      throws IOException {
    RunData run = new RunData(plan, findings, writer.directory());
    List<FaultFinding> faults = FaultTrials.judged(run);
    List<SideTable> sideTables = new ArrayList<>(ReportFiles.sideTables(plan, findings));
    sideTables.addAll(FaultTable.of(faults));
    writer.add(Section.RAW, "findings.json", RunJson.write(findings));
    String digest = writer.seal();
    Derived derived = Derived.of(writer.directory(), plan, findings);
    DecisionTable table = derived.table();
    Verdict verdict = Verdict.of(run, config, Environment.isInMemory(config.work()));
    derived.write(writer);
    if (!faults.isEmpty()) {
      writer.add(Section.DERIVED, "faults.json", FaultFiles.json(faults));
      writer.add(Section.DERIVED, "faults.csv", FaultFiles.csv(faults));
    }
    Conditions conditions =
        Conditions.of(
            new Conditions.Standing(writer.id(), digest, verdict.validity(), verdict.reasons()),
            written(writer, Conditions.CONFIG_PATH),
            written(writer, Conditions.ENV_PATH));
    Map<String, String> report =
        ReportFiles.of(
            derived,
            conditions,
            written(writer, RunJson.PLAN_PATH),
            written(writer, Conditions.PARITY_PATH),
            sideTables);
    for (Map.Entry<String, String> entry : report.entrySet()) {
      writer.add(Section.REPORT, entry.getKey(), entry.getValue());
    }
    writer.addTop("README.md", BundleReadme.text(writer.id(), digest));
    writer.addTop(
        "CITATION.cff",
        BundleReadme.citation(writer.started(), digest, verdict, plan.circumstances()));
    writer.measuredUnder(plan.circumstances());
    writer.close(verdict.validity(), verdict.reasons());
    new BundleIndex(config.output()).update();
    if (json) {
      context.terminal().out().print(FaultFiles.withTable(table, faults));
    } else {
      print(new RunSummary(plan, findings, derived), faults);
    }
    conclude(verdict, writer);
    return ExitCode.of(verdict);
  }

  private static String written(BundleWriter writer, String path) throws IOException {
    return Files.readString(writer.directory().resolve(path));
  }

  private void print(RunSummary summary, List<FaultFinding> faults) {
    Terminal terminal = context.terminal();
    int width = RunProgress.width(terminal);
    terminal.say("");
    summary.lines(width).forEach(terminal::print);
    FaultTable.of(faults).forEach(side -> side.text(width).forEach(terminal::print));
  }

  private void conclude(Verdict verdict, BundleWriter writer) {
    Terminal terminal = context.terminal();
    for (String line : verdict.lines()) {
      RunSummary.wrap(line, RunProgress.width(terminal)).forEach(terminal::say);
    }
    Path report = writer.directory().resolve(Rederivation.HTML_PATH);
    terminal.say("Report: " + report + " (or rvi show " + writer.id() + ")");
  }
}
