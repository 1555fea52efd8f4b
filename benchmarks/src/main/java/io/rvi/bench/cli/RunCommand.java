package io.rvi.bench.cli;

import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.doctor.PreflightChecks;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.ResumeJournal;
import io.rvi.bench.terminal.Context;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code rvi run}, which plans and runs experiments, checks the results and writes the
 * report.
 */
@Command(
    description = {
      "Run experiments and write a result bundle.",
      "By default, compares the latency, throughput and failure tolerance of both"
          + " backends at each replica count."
    })
final class RunCommand implements Callable<Integer> {
  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(names = "--json", description = "Print the decision table as JSON.")
  private boolean json;

  @Option(
      names = "--resume",
      paramLabel = "BUNDLE",
      description =
          "Continue the interrupted run of a bundle, named by its directory, id or journal."
              + " Give any paths and hosts again.")
  private @Nullable String resume;

  @Spec private CommandSpec spec = CommandSpec.create();

  private final Context context;

  RunCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call()
      throws IOException, StartException, InterruptedException, NoSuchBundleException {
    if (resume == null) {
      return run(options.read(context), null);
    }
    String root = Objects.requireNonNullElse(spec.findOption("--output").getValue(), "results");
    Path bundle = Resumption.bundle(resume, root, UserPaths.home(context.environment()));
    try (ResumeJournal journal = ResumeJournal.open(bundle)) {
      return run(options.read(context, journal), journal);
    }
  }

  private int run(RunConfig config, @Nullable ResumeJournal interrupted)
      throws IOException, StartException, InterruptedException, NoSuchBundleException {
    PlannedRun planned = PlanDraft.plan(config);
    Fleet fleet = RunHosts.connect(planned, context);
    try (fleet) {
      new PreflightChecks(planned, context, fleet).requireFit(context.terminal());
      RunSession session = new RunSession(context, planned, options.file());
      return interrupted == null
          ? session.run(fleet, json)
          : session.resume(fleet, interrupted, json);
    }
  }
}
