package io.rvi.bench.jmh;

import io.rvi.bench.bundle.LocalPaths;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.experiment.jmh.TrialScores;
import io.rvi.bench.finding.AuditMarks;
import io.rvi.bench.finding.CellFinding;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.StoredSettings;
import io.rvi.bench.run.Trial;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.trial.LoadAudit;
import io.rvi.bench.trial.ProcessEnd;
import io.rvi.bench.trial.TrialProgress;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Runs the trials of an experiment on fresh clusters, using the same code as {@code rvi run}. */
@State(Scope.Benchmark)
public class TrialRun {
  /** The directory for the raw measurement files, with one subdirectory per trial. */
  @Param("rvi-raw")
  public String rawDir = "";

  /**
   * Runs a cell and returns its complete results.
   *
   * @throws IllegalStateException if any part of the trial failed
   */
  CellFinding of(LabParams params, Cell cell, LoadSpec loadSpec)
      throws IOException, InterruptedException, StartException {
    Step.CellStep step = new Step.CellStep(cell, 0);
    Plan plan = Planner.plan(Plan.builder(step.name()).loadSpec(loadSpec).cells(List.of(cell)));
    return run(params, plan, Trial.of(plan, step, 1), cell.name(), JvmSpec.DEFAULT).cells().get(0);
  }

  /**
   * Runs all trials of a plan with one repetition, and stores the plan and its findings.
   *
   * @throws IllegalStateException if any cell failed
   */
  Findings of(LabParams params, Plan plan, JvmSpec nodes)
      throws IOException, StartException, InterruptedException {
    return run(params, plan, Trial.of(plan), "", nodes);
  }

  /**
   * Runs the trials and stores their raw files. {@code onlyCell} is the cell's name if a single
   * cell runs. It is empty if a whole plan runs, and each of the plan's steps then gets its own
   * subdirectory.
   */
  private Findings run(
      LabParams params, Plan plan, List<Trial> trials, String onlyCell, JvmSpec nodes)
      throws IOException, StartException, InterruptedException {
    Path raw = Files.createDirectories(Path.of(rawDir).toAbsolutePath());
    Path directory = Files.createTempDirectory(raw, plan.name() + "-");
    try (Lab lab = ForkFiles.openLab(params)) {
      TrialRunner runner =
          new TrialRunner(
              lab,
              params.base(),
              spec -> spec.withJvm(nodes),
              (step, name) ->
                  Files.createDirectories(directory.resolve(onlyCell.isEmpty() ? step.name() : ""))
                      .resolve(name));
      Thread hook = new Thread(() -> keepUnfinished(runner, directory), "keep-unfinished-loads");
      Runtime.getRuntime().addShutdownHook(hook);
      PhaseTimes times = new PhaseTimes();
      try {
        for (Trial trial : trials) {
          runner.run(plan.seed(), trial, progress(times));
        }
        times.text(System.nanoTime()).ifPresent(text -> System.out.printf("%n# %s%n", text));
      } finally {
        if (!ProcessEnd.hasBegun()) {
          Runtime.getRuntime().removeShutdownHook(hook);
        }
      }
      runner.finish();
      Findings findings = runner.findings();
      Files.writeString(
          directory.resolve(TrialScores.PLAN), StoredSettings.inJson(RunFiles.write(plan)));
      store(findings, directory);
      ForkFiles.keep(directory, onlyCell);
      requireSuccess(findings.cells());
      findings.baselines().stream()
          .filter(found -> found.failure() != null)
          .forEach(
              found -> System.out.printf("%n# %s failed: %s%n", found.baseline(), found.failure()));
      return findings;
    }
  }

  private static TrialProgress progress(PhaseTimes times) {
    return new TrialProgress() {
      @Override
      public void accept(String phase) {
        times.began(phase, System.nanoTime());
        System.out.printf("%n# %s%n", phase);
      }

      @Override
      public void endsIn(Duration left) {
        ForkFiles.tell(left);
      }
    };
  }

  /** Keeps an interrupted fork's measurements beside its raw files. JMH gets no score from it. */
  private static void keepUnfinished(TrialRunner runner, Path directory) {
    try {
      Findings findings = runner.interrupt(line -> System.out.printf("%n# %s%n", line)).findings();
      store(findings, directory);
    } catch (IOException e) {
      System.out.printf("%n# could not store the unfinished loads: %s%n", e.getMessage());
    }
  }

  private static void store(Findings findings, Path directory) throws IOException {
    Files.writeString(
        directory.resolve(TrialScores.FINDINGS),
        LocalPaths.redact(RunFiles.writeCompact(findings)));
  }

  private static boolean losesRecords(CellFinding finding) {
    LoadFinding load = finding.load();
    LoadFinding.Audit audit = load == null ? null : load.audit();
    CrashFinding crash = finding.crash();
    LossFinding loss = finding.loss();
    return (audit != null
            && AuditMarks.warnings(audit, "the load").stream()
                .anyMatch(warning -> warning.mark() == Mark.PROMISE_BROKEN))
        || (crash != null
            && crash.allTrials().stream().map(CrashFinding::audit).anyMatch(JmhAudit::isViolated))
        || (loss != null && loss.promiseBroken());
  }

  private static void requireSuccess(List<CellFinding> findings) {
    findings.stream()
        .filter(TrialRun::losesRecords)
        .map(CellFinding::cell)
        .forEach(ForkFiles::noteLoss);
    // Report lost records first, because they matter more than a later failure of the trial.
    for (CellFinding finding : findings) {
      LoadFinding load = finding.load();
      if (load != null && load.audit() != null) {
        LoadAudit.requireRecords(load.audit());
      }
    }
    for (CellFinding finding : findings) {
      if (finding.failure() != null) {
        throw new IllegalStateException(finding.cell() + ": " + finding.failure());
      }
    }
  }
}
