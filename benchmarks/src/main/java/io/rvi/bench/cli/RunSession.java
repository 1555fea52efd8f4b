package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.CliException;
import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.cli.internal.RunProgress;
import io.rvi.bench.cli.internal.checks.MachineCheck;
import io.rvi.bench.config.ConfigFile;
import io.rvi.bench.config.ParitySheet;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.internal.ResumeFile;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Findings;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.internal.analysis.RunConditions;
import io.rvi.bench.internal.engine.BundleSession;
import io.rvi.bench.internal.engine.PlannedRun;
import io.rvi.bench.internal.engine.RunInputs;
import io.rvi.bench.internal.engine.RunJudge;
import io.rvi.bench.internal.engine.ServerConfigurations;
import io.rvi.bench.internal.engine.StoredSettings;
import io.rvi.bench.internal.engine.Trial;
import io.rvi.bench.internal.engine.TrialRunner;
import io.rvi.bench.internal.engine.resume.Journal;
import io.rvi.bench.internal.engine.resume.RunIdentity;
import io.rvi.bench.internal.engine.survey.FleetRecord;
import io.rvi.bench.internal.engine.survey.MachineSurvey;
import io.rvi.bench.internal.figures.CellFilter;
import io.rvi.bench.internal.figures.Pairing;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.judgements.RunVerdict;
import io.rvi.bench.internal.stored.RecordedEnvironment;
import io.rvi.bench.internal.stored.RunFiles;
import io.rvi.bench.internal.stored.meaning.Severity;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.internal.Testbed;
import io.rvi.bench.lab.internal.disk.FsyncDelay;
import io.rvi.bench.lab.internal.disk.SimulatedDisk;
import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.bench.lab.internal.fleet.RemoteHost;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.BundleWriter;
import io.rvi.bench.result.Json;
import io.rvi.bench.result.NoSuchBundleException;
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
    planned.notes().forEach(note -> context.terminal().say("note: " + note));
    workPlace.open();
    try {
      Testbed testbed = testbed(fleet);
      return run(testbed, survey(testbed), json);
    } finally {
      workPlace.close();
    }
  }

  /** Like {@link #run}, but runs only the trials that an interrupted run did not finish. */
  int resume(Fleet fleet, Journal journal, boolean json)
      throws IOException, StartException, InterruptedException, NoSuchBundleException {
    workPlace.open();
    try {
      Testbed testbed = testbed(fleet);
      Plan plan =
          journal.requireSame(
              planned, planned.plan().withDifferences(parity.differences()), fleet, home());
      JsonNode surveyed =
          Json.parse(Bundle.open(journal.bundle()).read(RecordedEnvironment.PATH)).get("hosts");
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
      RunInputs.write(
          writer,
          planned,
          file == null ? null : StoredSettings.ofFiles(config),
          parity,
          machines,
          VersionProvider.version());
      try (Journal journal = startJournal(writer, testbed.fleet())) {
        return measure(testbed, plan, session, journal, json);
      }
    } catch (IOException | StartException | RuntimeException | Error e) {
      abandonAfter(e, session);
      throw e;
    }
  }

  private Journal startJournal(BundleWriter writer, Fleet fleet)
      throws IOException, StartException {
    RunIdentity identity = RunIdentity.of(planned, fleet, home());
    try {
      Journal journal = Journal.create(writer, identity);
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
      Testbed testbed, Plan plan, BundleSession session, Journal journal, boolean json)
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
                .run(trials);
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
    if (config.topology() != Topology.PROCESSES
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
      Journal journal,
      RunProgress progress,
      boolean json)
      throws IOException {
    RemoteHost lost = findings.complete() ? null : fleet.lost().orElse(null);
    List<String> circumstances = planned.circumstances();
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
