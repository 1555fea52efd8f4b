package io.rvi.bench.cli;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.doctor.LogGrowthCheck;
import io.rvi.bench.doctor.MemoryCheck;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Prediction;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.run.StoredSettings;
import io.rvi.bench.run.TimeRange;
import io.rvi.bench.run.Trial;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.bench.trial.MemoryBudget;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/**
 * Shows the steps of a run in order, and the results that theory predicts, without running
 * anything.
 */
@Command(
    description = {
      "Print how long a run takes, what can be cited, and its steps.",
      "To plan a JMH benchmark instead, name it, and give the options of \"rvi jmh\"."
    })
final class PlanCommand implements Callable<Integer> {
  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  @ParentCommand private RootCommand root = new RootCommand();

  private final Context context;

  PlanCommand(Context context) {
    this.context = context;
  }

  /**
   * Whether the arguments name a JMH benchmark. A run takes no bare word, so any word that is not
   * an option's value is a benchmark, unless it is a preset, file or key that lacks its option, or
   * names a file of arguments.
   */
  static boolean namesBenchmark(List<String> arguments) {
    boolean isValue = false;
    for (String word : arguments) {
      if (!isValue && !word.startsWith("-")) {
        return !word.startsWith("@") && !ArgumentHints.isConfiguration(word);
      }
      isValue = !isValue && word.matches("-[a-zA-Z]+|--(?!json$|verbose$)[\\w.-]+");
    }
    return false;
  }

  @Override
  public Integer call() {
    PlannedRun run = PlanDraft.plan(options.read(context));
    Plan plan = run.plan();
    Terminal terminal = context.terminal();
    run.inputs().notes().forEach(note -> terminal.say("note: " + note));
    if (!run.config().topology().isRemote()) {
      new MemoryCheck(run)
          .pairing(MemoryBudget.of(Fleet.NONE))
          .ifPresent(poor -> terminal.say("note: " + poor.text()));
    }
    LogGrowthCheck.of(run).results().forEach(poor -> terminal.say("note: " + poor.text()));
    List<String> hosts = RunHosts.lines(run, context);
    if (json) {
      hosts.forEach(terminal::say);
      terminal.out().print(StoredSettings.inJson(RunFiles.write(plan)));
      return ExitCode.FINE;
    }
    List<Trial> trials = run.trials();
    TimeRange range = run.agenda().range();
    terminal.print("This run takes " + range.explained());
    printBaselineHint(run, range.middle());
    printCitability(run);
    hosts.forEach(terminal::print);
    StringJoiner shares = new StringJoiner(", ");
    run.times()
        .forEach(
            (kind, time) ->
                shares.add(
                    String.format(Locale.ROOT, "%s %.1f min", kind, time.toSeconds() / 60.0)));
    terminal.print(
        "\n"
            + Figures.count(trials.size(), "step", "steps")
            + ", seed "
            + plan.seed()
            + ": "
            + shares);
    if (terminal.isInteractive() && !root.isVerbose()) {
      // Listing hundreds of steps would scroll the summary off the screen.
      terminal.print("--verbose lists the steps, and what theory expects of them.");
      return ExitCode.FINE;
    }
    for (int i = 0; i < trials.size(); i++) {
      terminal.print("  " + (i + 1) + ". " + trials.get(i).description());
    }
    if (root.isVerbose() && !plan.predictions().isEmpty()) {
      terminal.print("Expected:");
      for (Prediction one : plan.predictions()) {
        String value = Digits.plain(one.value()) + " " + one.unit();
        terminal.print(
            "  %s  %s = %s  (%s)".formatted(one.cell(), one.metric(), value, one.basis()));
      }
    }
    return ExitCode.FINE;
  }

  /** Says what leaving out the baselines would save, if that is a quarter of the run or more. */
  private void printBaselineHint(PlannedRun run, Duration whole) {
    String key = "latencyBaseline";
    if (run.config().assignments().stream()
        .anyMatch(one -> one.key().equals(key) && one.origin().isUsers())) {
      return;
    }
    TimeRange without =
        PlanDraft.plan(options.read(context, List.of(key + "=false"), note -> {})).agenda().range();
    Duration saved = whole.minus(without.middle());
    if (saved.toMinutes() > 0 && saved.multipliedBy(4).compareTo(whole) >= 0) {
      context
          .terminal()
          .print("Without its baselines (-P " + key + "=false), it takes " + without.text() + ".");
    }
  }

  private void printCitability(PlannedRun run) {
    Terminal terminal = context.terminal();
    Optional<String> obstacle = Citability.obstacle(run);
    if (obstacle.isEmpty()) {
      terminal.print(
          run.plan().differences().isEmpty()
              ? "Its results can be cited if it ends as VALID, except times from fewer than five trials."
              : "Its results can be cited only with the differences between the backends' settings.");
      return;
    }
    if (run.plan().cells().stream().anyMatch(Cell::crashes)) {
      terminal.print("Its counts of failures survived can be cited.");
    }
    terminal.print("Its times cannot be cited, because " + obstacle.get() + ".");
    try {
      PlannedRun longer = PlanDraft.plan(options.read(context, Citability.remedy(run), note -> {}));
      if (Citability.obstacle(longer).isEmpty()) {
        terminal.print("Citable times take " + duration(longer) + ":");
        terminal.print(
            "  " + ShellCommand.run(longer.config().preset(), longer.config(), options.file()));
      }
    } catch (ConfigException e) {
      terminal.print("A run with citable times needs other settings: " + e.problems().get(0));
    }
    Citability.latencyUnderJmh(run)
        .ifPresent(command -> terminal.print("A citable latency alone is quicker: " + command));
  }

  static String duration(PlannedRun run) {
    return run.agenda().range().text();
  }
}
