package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.config.Assignment;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.internal.EffectiveSettings;
import io.rvi.bench.internal.engine.ConfigJson;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what a run would be asked to do. */
@Command(description = "List every setting with its value, origin and description.")
final class ConfigCommand implements Callable<Integer> {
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
    if (json) {
      context.terminal().out().print(ConfigJson.write(EffectiveSettings.of(config)));
      return ExitCode.FINE;
    }
    for (Assignment assignment : EffectiveSettings.of(config)) {
      context.terminal().print(assignment.key() + ": " + assignment.text());
      context.terminal().print("    from: " + assignment.origin());
      context.terminal().print("    " + assignment.meaning());
    }
    return ExitCode.FINE;
  }
}
