package io.rvi.bench.cli;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.doctor.PreflightChecks;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;

/** Checks that this machine meets a run's requirements. */
@Command(description = "Check that this machine meets a run's requirements.")
final class DoctorCommand implements Callable<Integer> {
  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  private final Context context;

  DoctorCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    PlannedRun run = PlanDraft.plan(options.read(context));
    List<PreflightChecks.Result> results;
    Fleet fleet = RunHosts.connect(run, context);
    try (fleet) {
      results = new PreflightChecks(run, context, fleet).results();
    }
    if (json) {
      ArrayNode nodes = Json.object().putArray("checks");
      results.forEach(
          result ->
              nodes
                  .addObject()
                  .put("check", result.check())
                  .put("grade", result.grade().name())
                  .put("text", result.text()));
      context.terminal().out().print(Json.text(nodes));
    } else {
      results.forEach(
          result ->
              context
                  .terminal()
                  .print(result.grade() + "  " + result.check() + ": " + result.text()));
    }
    return results.stream().anyMatch(result -> result.grade() == PreflightChecks.Grade.UNFIT)
        ? ExitCode.MACHINE
        : ExitCode.FINE;
  }
}
