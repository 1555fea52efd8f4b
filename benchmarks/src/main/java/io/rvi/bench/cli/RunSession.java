package io.rvi.bench.cli;

import io.rvi.bench.analysis.CellFilter;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.ResumeFile;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.doctor.MachineCheck;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.RemoteHost;
import io.rvi.bench.report.RunConditions;
import io.rvi.bench.run.BundleSession;
import io.rvi.bench.run.FleetRecord;
import io.rvi.bench.run.LinkOverhead;
import io.rvi.bench.run.MachineSurvey;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.run.RunIdentity;
import io.rvi.bench.run.RunJudge;
import io.rvi.bench.run.ServerConfigurations;
import io.rvi.bench.run.StoredSettings;
import io.rvi.bench.run.Trial;
import io.rvi.bench.run.TrialRunner;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.RunProgress;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Executes one run, from measuring its machines to closing its bundle. */
final class RunSession {

  private final Context context;
  private final RunConfig config;
  private final @Nullable ConfigFile file;
  private final ParitySheet parity;
  private final PlannedRun planned;
  private final List<Trial> trials;
  private final WorkDirectory workPlace;
  private final RunEnding ending;
  private @Nullable Path bundle;
  private @Nullable FleetRecord hosts;

  RunSession(Context context, PlannedRun planned, @Nullable ConfigFile file) {
    this.context = context;
    this.config = planned.config();
    this.file = file;
    this.parity = ParitySheet.of(config, context.backends());
    this.planned = planned;
    this.trials = planned.trials();
    this.workPlace = new WorkDirectory(config.work());
    this.ending = new RunEnding(context.terminal(), config, file);
  }

  /**
   * Calibrates the machine, runs all trials and writes the bundle.
   *
   * @param json whether to print the decision table as JSON
   * @return the exit code
   */
  int run(Fleet fleet, boolean json) throws IOException, StartException, InterruptedException {
    planned.inputs().notes().forEach(note -> context.terminal().say("note: " + note));
    workPlace.open();
    try {
      Testbed testbed = testbed(fleet);
      return run(testbed, survey(testbed), json);
    } finally {
      workPlace.close();
    }
  }

  /** Like {@link #run}, but runs only the trials that an interrupted run did not finish. */
  int resume(Fleet fleet, ResumeJournal journal, boolean json)
      throws IOException, StartException, InterruptedException, NoSuchBundleException {
    workPlace.open();
    try {
      Testbed testbed = testbed(fleet);
      Plan plan =
          journal.requireSame(
              planned, planned.plan().withDifferences(parity.differences()), fleet, home());
      JsonNode stored = Json.parse(Bundle.open(journal.bundle()).read(RecordedEnvironment.PATH));
      if (stored.has("linkOverhead")) {
        RunFiles.read(stored.get("linkOverhead").toString(), LinkOverhead.class).apply();
      }
      JsonNode surveyed = stored.get("hosts");
      hosts = surveyed == null ? null : RunFiles.read(surveyed.toString(), FleetRecord.class);
      BundleSession session =
          new BundleSession(
              config.output(),
              journal.resume(trials, note -> context.terminal().say("note: " + note)));
      context
          .terminal()
          .say(
              journal.finished().size()
                  + " of "
                  + trials.size()
                  + " steps are kept; bundle "
                  + session.directory());
      try {
        return measure(testbed, plan, session, journal, json);
      } catch (IOException | StartException | RuntimeException | Error e) {
        abandonAfter(e, session);
        throw e;
      }
    } finally {
      workPlace.close();
    }
  }

  private Testbed testbed(Fleet fleet) throws IOException {
    return new Testbed(fleet, SimulatedDisk.of(config.value(FsyncDelay.KEY)));
  }

  private MachineSurvey survey(Testbed testbed) throws StartException, InterruptedException {
    try (RunProgress progress = new RunProgress(context.terminal())) {
      progress.doing("measuring the machine");
      return new MachineCheck(config, testbed).survey();
    } catch (IOException e) {
      throw new StartException(
          StartException.Kind.MACHINE,
          "cannot measure the machine ("
              + e.getMessage()
              + "); check that work directory "
              + config.work()
              + " and the temporary directory are writable and have space",
          e);
    }
  }

  /** The directory of the run's bundle; empty until it has been created. */
  Optional<Path> bundle() {
    return Optional.ofNullable(bundle);
  }

  private int run(Testbed testbed, MachineSurvey machines, boolean json)
      throws IOException, StartException, InterruptedException {
    hosts = machines.hosts();
    Plan plan =
        planned
            .plan()
            .withDifferences(parity.differences())
            .withCalibration(machines.calibration());
    BundleSession session = BundleSession.open(config.output(), plan);
    BundleWriter writer = session.writer();
    bundle = writer.directory();
    String steps = Figures.count(trials.size(), "step", "steps");
    context.terminal().say(steps + "; bundle " + writer.directory());
    if (Pairing.haltsNodes(plan)) {
      context
          .terminal()
          .say(
              "This preview halts nodes in one JVM; by default, other presets kill real processes.");
    }
    try {
      planned
          .inputs()
          .write(
              writer,
              file == null ? null : StoredSettings.ofFiles(config),
              parity,
              machines,
              VersionProvider.version());
      try (ResumeJournal journal = startJournal(writer, testbed.fleet())) {
        return measure(testbed, plan, session, journal, json);
      }
    } catch (IOException | StartException | RuntimeException | Error e) {
      abandonAfter(e, session);
      throw e;
    }
  }

  private ResumeJournal startJournal(BundleWriter writer, Fleet fleet)
      throws IOException, StartException {
    RunIdentity identity = RunIdentity.of(planned, fleet, home());
    try {
      ResumeJournal journal = ResumeJournal.create(writer, identity);
      if (file != null) {
        journal.keepInput(ResumeFile.of(file));
      }
      return journal;
    } catch (IOException e) {
      throw cannotWrite(writer, e);
    }
  }

  private String home() {
    return UserPaths.home(context.environment());
  }

  private static BundleException cannotWrite(BundleWriter writer, Exception e) {
    return new BundleException("cannot write to " + writer.directory() + ": " + e.getMessage(), e);
  }

  /**
   * Marks the bundle incomplete after a failure. If that fails too, the new error is added to the
   * original failure as a suppressed exception.
   */
  private static void abandonAfter(Throwable failure, BundleSession session) {
    try {
      session.abandon("it failed: " + failure.getMessage());
    } catch (BundleException e) {
      failure.addSuppressed(e);
    }
  }

  private int measure(
      Testbed testbed, Plan plan, BundleSession session, ResumeJournal journal, boolean json)
      throws IOException, StartException, InterruptedException {
    BundleWriter writer = session.writer();
    Findings findings;
    boolean finished;
    try (Lab lab = Lab.open(config.work(), testbed);
        RunProgress progress = new RunProgress(context.terminal())) {
      lab.onStart(new ServerConfigurations(writer)::add);
      TrialRunner runner =
          new TrialRunner(
              lab,
              config.work(),
              spec -> PlannedRun.tune(config, spec),
              (step, name) -> writer.raw(RunData.place(step.name(), step.fork()) + name));
      journal.finished().forEach(runner::restore);
      ShutdownHandler interruption =
          new ShutdownHandler(
              context.terminal(),
              writer,
              runner,
              journal,
              progress,
              workPlace,
              Resumption.command(planned, writer.directory(), json));

      interruption.arm();
      try {
        shareClasses(lab, progress);
        findings =
            new TrialLoop(
                    runner, testbed.fleet(), progress, plan, journal, !ending.isInstallationCheck())
                .run(planned.agenda());
      } catch (UncheckedIOException e) {
        throw cannotWrite(writer, e);
      } finally {
        finished = interruption.disarm();
      }
    }
    try (RunProgress progress = new RunProgress(context.terminal())) {
      progress.doing("writing the report");
      return finished
          ? conclude(testbed.fleet(), plan, findings, session, journal, progress, json)
          : ExitCode.INTERRUPTED;
    }
  }

  /**
   * Class data sharing halves the servers' startup time, which leaves more CPU for the measurement.
   */
  private void shareClasses(Lab lab, RunProgress progress) throws InterruptedException {
    if (!config.topology().hasLocalProcesses()
        || Pairing.haltsNodes(planned.plan())
        || CellFilter.cells(planned.plan()).allMatch(cell -> cell.has(Cell.Trait.EXTERNAL))) {
      return;
    }
    try {
      progress.doing("archiving classes");
      lab.shareClasses();
    } catch (IOException e) {
      progress.say("note: servers start slowly: " + e.getMessage());
    }
  }

  private int conclude(
      Fleet fleet,
      Plan plan,
      Findings findings,
      BundleSession session,
      ResumeJournal journal,
      RunProgress progress,
      boolean json)
      throws IOException {
    RemoteHost lost = findings.complete() ? null : fleet.lost().orElse(null);
    List<String> circumstances = planned.inputs().circumstances();
    circumstances.addAll(RunConditions.of(plan));
    if (journal.interruptions() > 0) {
      circumstances.add(Figures.count(journal.interruptions(), "interruption", "interruptions"));
    }
    BundleSession.Closed closed = session.close(findings, run -> judge(run, lost), circumstances);
    RunVerdict verdict = closed.verdict();
    if (lost == null) {
      journal.delete();
    }
    progress.close();
    session.index(context.terminal()::say);
    if (json) {
      context.terminal().out().print(closed.report().json());
    } else {
      ending.results(closed.report(), verdict);
    }
    ending.verdict(verdict, session.directory());
    if (lost != null) {
      // Print the resume command on a separate line, because a long error message would be
      // truncated.
      context.terminal().say(Resumption.command(planned, session.directory(), json));
      throw new CliException(
          ExitCode.MACHINE,
          "host "
              + lost.spec().destination()
              + ": "
              + lost.loss().orElseThrow()
              + ": "
              + lost.explainLoss()
              + ". The bundle keeps the earlier results, and the command above resumes the run");
    }
    return ExitCode.of(verdict);
  }

  private RunVerdict judge(RunData run, @Nullable RemoteHost lost) throws IOException {
    RunVerdict verdict = RunJudge.judge(run, config, hosts);
    Optional.ofNullable(lost)
        .flatMap(RemoteHost::loss)
        .ifPresent(why -> verdict.add(Severity.INVALID, why));
    return verdict;
  }
}
