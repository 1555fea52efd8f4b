package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.cli.internal.checks.LogGrowthCheck;
import io.rvi.bench.cli.internal.checks.MemoryCheck;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.bench.internal.engine.PlannedRun;
import io.rvi.bench.internal.engine.Trial;
import io.rvi.bench.internal.trial.MemoryBudget;
import io.rvi.bench.lab.internal.secret.Secrets;
import io.rvi.bench.report.RunJson;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what a run would do, in which order, and what theory expects of it. */
@Command(description = "Print a run's steps, estimated duration and predictions.")
final class PlanCommand implements Callable<Integer> {
  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  private final Context context;

  PlanCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    PlannedRun run = PlanDraft.plan(options.read(context));
    Plan plan = run.plan();
    Terminal terminal = context.terminal();
    run.notes().forEach(note -> terminal.say("note: " + note));
    if (!run.config().topology().isRemote()) {
      new MemoryCheck(run)
          .pairing(MemoryBudget.here())
          .ifPresent(poor -> terminal.say("note: " + poor.text()));
    }
    new LogGrowthCheck(run).results().forEach(poor -> terminal.say("note: " + poor.text()));
    List<String> hosts = RunHosts.lines(run, context);
    if (json) {
      hosts.forEach(terminal::say);
      terminal.out().print(Secrets.inJson(RunJson.write(plan)));
      return ExitCode.FINE;
    }
    List<String> lines = JmhTrials.after(run).stream().map(Trial::description).toList();
    Map<String, Duration> times = run.times();
    terminal.print(
        lines.size()
            + " steps, seed "
            + plan.seed()
            + ", about "
            + PlannedRun.total(times).plusSeconds(59).toMinutes()
            + " min on an idle two-core machine"
            + (run.jmhCells().isEmpty() ? "" : ", plus JMH steps"));
    terminal.print("  of which " + shares(times));
    for (int i = 0; i < lines.size(); i++) {
      terminal.print("  " + (i + 1) + ". " + lines.get(i));
    }
    hosts.forEach(terminal::print);
    if (!plan.predictions().isEmpty()) {
      terminal.print("Expected:");
    }
    for (Prediction prediction : plan.predictions()) {
      terminal.print(
          "  "
              + prediction.cell()
              + "  "
              + prediction.metric()
              + " = "
              + PlainNumber.of(prediction.value())
              + " "
              + prediction.unit()
              + "  ("
              + prediction.basis()
              + ")");
    }
    return ExitCode.FINE;
  }

  private static String shares(Map<String, Duration> times) {
    return times.entrySet().stream()
        .map(
            entry ->
                String.format(
                    Locale.ROOT,
                    "%s %.1f min",
                    entry.getKey(),
                    entry.getValue().toSeconds() / 60.0))
        .collect(Collectors.joining(", "));
  }
}
