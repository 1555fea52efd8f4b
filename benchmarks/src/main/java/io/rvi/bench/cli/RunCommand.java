package io.rvi.bench.cli;

import io.rvi.bench.config.RunConfig;
import io.rvi.bench.internal.fleet.Fleet;
import io.rvi.bench.internal.input.HostKeys;
import io.rvi.bench.internal.input.UserPaths;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Plans, runs, checks and reports. */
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

  private final Context context;

  RunCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, StartException, InterruptedException {
    RunConfig config = options.read(context);
    Fleet fleet = Fleet.open(HostKeys.hosts(config, UserPaths.home(context.environment())));
    try (fleet) {
      new Checkup(config, context).requireFit(context.terminal());
      return new RunSession(context, config, options.file()).run(json);
    }
  }
}
