package io.rvi.bench.cli;

import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.EffectiveSettings;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.run.ConfigJson;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** Shows the effective configuration of a run. */
@Command(description = "List the settings with their values and origins, the main ones first.")
final class ConfigCommand implements Callable<Integer> {
  private static final List<String> MAIN_KEYS =
      List.of(
          "preset",
          "backend",
          "replicas",
          "flush",
          "isr.min.insync.replicas",
          "recordBytes",
          "ratePerSecond",
          "roundTrip",
          "fsyncDelay",
          "p99",
          "experiment",
          "repetitions",
          "work");

  @ParentCommand private RootCommand root = new RootCommand();
  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  private final Context context;

  ConfigCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    RunConfig config = options.read(context);
    noteDoubtfulSettings(config);
    if (json) {
      context.terminal().out().print(ConfigJson.write(EffectiveSettings.of(config)));
      return ExitCode.FINE;
    }
    List<Assignment> all = EffectiveSettings.of(config);
    MAIN_KEYS.forEach(
        key -> all.stream().filter(one -> one.key().equals(key)).forEach(this::print));
    // On a terminal, list only the main keys and those that the user set, unless --verbose is
    // given. The whole list would scroll the main keys off the screen.
    boolean isWhole = root.isVerbose() || !context.terminal().isInteractive();
    all.stream()
        .filter(one -> !MAIN_KEYS.contains(one.key()) && (isWhole || one.origin().isUsers()))
        .forEach(this::print);
    if (!isWhole) {
      context.terminal().print("\n--verbose lists all " + all.size() + " keys.");
    }
    return ExitCode.FINE;
  }

  private void noteDoubtfulSettings(RunConfig config) {
    for (String name : config.grid().backends()) {
      BackendSupport support = BackendSupport.of(name);
      // The settings of a backend that cannot run have not been checked.
      if (!support.among(config.grid().flushes()).isEmpty()) {
        for (String text : support.backend().settingsWarnings(config.settingsOf(name))) {
          context.terminal().say("note: " + name + ": " + text);
        }
      }
    }
  }

  private void print(Assignment assignment) {
    context.terminal().print(assignment.key() + ": " + assignment.text());
    context.terminal().print("    from: " + assignment.origin());
    context.terminal().print("    " + assignment.meaning());
  }
}
