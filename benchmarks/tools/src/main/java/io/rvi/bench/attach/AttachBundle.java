package io.rvi.bench.attach;

import io.rvi.bench.bundle.BundleDirectory;
import io.rvi.bench.bundle.BundleWriter;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.Environment;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.Deviation;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.run.BundleSession;
import io.rvi.bench.run.Planner;
import io.rvi.bench.run.StoredSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The result bundle of one run. It contains no addresses, no paths and no text from a client
 * configuration file. The only command in it is the one that repeats the run.
 */
final class AttachBundle implements RawPlace {
  private final AttachConfig config;
  private final BundleSession session;

  /** Writes the plan, the settings and the client's environment. */
  AttachBundle(AttachConfig config, List<AttachPlan.Target> targets, String version)
      throws IOException {
    this.config = config;
    Plan plan =
        Planner.plan(
            Plan.builder(AttachAnalysis.NAME)
                .seed(config.seed())
                .repetitions(Math.max(1, config.repetitions()))
                .loadSpec(config.loadSpec()));
    session = BundleSession.open(config.output(), plan);
    BundleWriter writer = session.writer();
    writer.add(
        BundleDirectory.CONFIG,
        AttachPlan.FILE,
        RunFiles.write(
            new AttachPlan(AttachPlan.VERSION, targets, config.recordBytes(), config.sweep())));
    writer.add(
        BundleDirectory.CONFIG, "resolved.json", StoredSettings.resolved(config.assignments()));
    writer.add(BundleDirectory.CONFIG, "parity.json", Json.text(Json.object()));
    writer.add(BundleDirectory.CONFIG, RunFiles.COMMAND, command() + "\n");
    if (!config.deviations().isEmpty()) {
      List<Deviations.Unhonoured> stored =
          config.deviations().stream().map(Deviation::stored).toList();
      writer.add(
          BundleDirectory.CONFIG,
          Deviations.NAME,
          RunFiles.write(new Deviations(stored, List.of(), List.of())));
    }
    writer.add(
        BundleDirectory.ENV,
        "environment.json",
        Json.text(
            Environment.capture(writer.directory())
                .put("rvi", version)
                .put(RecordedEnvironment.ATTACHED, true)));
  }

  /** Returns the command that repeats the run. The user must supply the targets file. */
  private String command() {
    List<String> words = new ArrayList<>(List.of("./rvi attach targets.yaml"));
    for (Assignment one : config.assignments()) {
      if (one.origin().isUsers() && one.isShareable()) {
        words.add("-P " + ShellWords.quoted(one.key() + "=" + one.text()));
      }
    }
    Duration watch = config.watch();
    if (watch != null) {
      words.add("--watch " + watch.toSeconds() + "s");
    }
    return String.join(" ", words);
  }

  Path directory() {
    return session.directory();
  }

  @Override
  public Path file(String path) throws IOException {
    return session.writer().raw(path);
  }

  /** Stores each measured cluster's findings, checks their validity and writes the report. */
  BundleSession.Closed close(List<Site> sites, Consumer<String> notes) throws IOException {
    for (Site site : sites) {
      session
          .writer()
          .add(
              BundleDirectory.RAW,
              site.name() + "/" + AttachPlan.FILE,
              RunFiles.writeCompact(site.findings()));
    }
    BundleSession.Closed closed =
        session.close(
            run -> Analyses.judge(run, config.preset(), false),
            List.of("existing clusters", "one client machine"));
    session.index(notes);
    return closed;
  }

  /** Marks the bundle as incomplete, unless it is closed. */
  void abandon() throws IOException {
    session.abandon("the run was interrupted or failed");
  }
}
