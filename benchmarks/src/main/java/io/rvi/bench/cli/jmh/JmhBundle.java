package io.rvi.bench.cli.jmh;

import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.doctor.MachineCheck;
import io.rvi.bench.experiment.jmh.JmhPlan;
import io.rvi.bench.experiment.jmh.Losses;
import io.rvi.bench.jmh.ForkFiles;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.report.RunConditions;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.run.BundleSession;
import io.rvi.bench.run.FleetRecord;
import io.rvi.bench.run.MachineSurvey;
import io.rvi.bench.run.RunInputs;
import io.rvi.bench.run.RunJudge;
import io.rvi.bench.verify.RunVerdict;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.results.RunResult;
import tools.jackson.databind.node.ObjectNode;

/** The result bundle of one JMH command. Forks add their raw files through {@link ForkFiles}. */
final class JmhBundle {

  private static final String LOG = "jmh.log";

  private final RunInputs inputs;
  private final List<String> conditions;
  private final @Nullable FleetRecord hosts;
  private final BundleSession session;
  private final BundleWriter writer;

  /** Measures the machines in use, and writes the plan, the settings and the environment. */
  JmhBundle(JmhSettings settings, Testbed testbed, String version)
      throws IOException, StartException, InterruptedException {
    inputs = settings.stored();
    conditions = settings.conditions();
    RunConfig config = inputs.config();
    Files.createDirectories(config.work());
    MachineSurvey machines = new MachineCheck(config, testbed).surveyForForks();
    hosts = machines.hosts();
    session = BundleSession.open(config.output(), inputs.plan());
    writer = session.writer();
    inputs.write(writer, settings.input().orElse(null), settings.parity(), machines, version);
  }

  /** Returns the warnings that the bundle's table includes. */
  List<String> tableWarnings() {
    return inputs.deviations().ofTable();
  }

  Path directory() {
    return writer.directory();
  }

  /**
   * Returns the directory for the forks' raw files. It does not exist until a fork writes to it.
   */
  Path raw() {
    return directory().resolve("raw/jmh").toAbsolutePath();
  }

  Path log() {
    return directory().resolve("raw/" + LOG);
  }

  PrintStream openLog() throws IOException {
    return RedactedLog.open(writer.raw(LOG), StandardCharsets.UTF_8);
  }

  /**
   * Records the JVM that runs the forks in the bundle's environment file. This replaces the entry
   * for the current JVM, which takes no measurements.
   */
  void measureWith(ForkJvm jvm) throws IOException {
    ObjectNode environment =
        (ObjectNode) Json.parse(Files.readString(directory().resolve(RecordedEnvironment.PATH)));
    environment
        .putObject("jvm")
        .put("name", jvm.name())
        .put("version", jvm.version())
        .put("vendor", jvm.vendor());
    writer.add(BundleDirectory.ENV, "environment.json", Json.text(environment));
  }

  /** Stores the {@link SharedResults} in the bundle, and returns the path of the results file. */
  Path store(Collection<RunResult> results, Losses losses) throws IOException {
    if (!losses.cells().isEmpty()) {
      writer.add(BundleDirectory.RAW, Losses.FILE, RunFiles.write(losses));
    }
    writer.add(BundleDirectory.RAW, JmhPlan.FILE, Json.text(Json.parse(JmhSession.json(results))));
    return writer.raw(JmhPlan.FILE);
  }

  /**
   * Checks the validity of the stored results, closes the bundle, and passes its report to {@code
   * report}.
   */
  RunVerdict close(Consumer<RunReport> report, Consumer<String> notes) throws IOException {
    List<String> circumstances = inputs.circumstances();
    circumstances.addAll(conditions);
    circumstances.addAll(RunConditions.of(inputs.plan()));
    BundleSession.Closed closed =
        session.close(run -> RunJudge.judge(run, inputs.config(), hosts), circumstances);
    report.accept(closed.report());
    session.index(notes);
    return closed.verdict();
  }

  /**
   * Handles the bundle of a command that did not finish. If the bundle has raw files, it is kept
   * and marked incomplete; otherwise it is removed. Returns whether it was kept.
   */
  boolean abandon(String reason) throws IOException {
    if (Files.exists(directory().resolve(BundleDirectory.RAW.directory()))) {
      session.abandon(reason);
      return true;
    }
    discard();
    return false;
  }

  /** Removes a bundle in which nothing was measured. */
  void discard() throws IOException {
    try (Stream<Path> files = Files.walk(directory())) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
