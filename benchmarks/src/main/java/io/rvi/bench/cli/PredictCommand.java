package io.rvi.bench.cli;

import io.rvi.bench.cli.internal.CliException;
import io.rvi.bench.cli.internal.Context;
import io.rvi.bench.cli.internal.ExitCode;
import io.rvi.bench.cli.internal.Terminal;
import io.rvi.bench.config.ScenarioFile;
import io.rvi.bench.config.internal.OpenEnds;
import io.rvi.bench.config.internal.UserPaths;
import io.rvi.bench.model.Outlook;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.internal.Forecast;
import io.rvi.bench.model.internal.QuorumKeys;
import io.rvi.bench.report.RunJson;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What theory expects of both protocols under conditions that a file describes. */
@Command(
    description = {
      "Model both protocols for your network, disks and failure rates.",
      "Predicts latency, failures tolerated, availability, durability and cost"
          + " without starting a cluster."
    })
final class PredictCommand implements Callable<Integer> {
  private static final List<String> NOTES =
      List.of(
          "designs holds the forecasts. A design with modelOnly has no backend, so no run can"
              + " check it.",
          "outlooks holds pessimistic bounds: ISR's availability assumes that writes always need"
              + " ZooKeeper, and yearlyLossAtAck that every record stays on the fewest replicas"
              + " allowed.");

  @Parameters(paramLabel = "FILE", description = "YAML file describing the deployment.")
  private @Nullable Path file;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  private final Context context;

  PredictCommand(Context context) {
    this.context = context;
  }

  /**
   * The result.
   *
   * @param conditions every key with its text
   * @param assumed keys that the file leaves to their defaults
   * @param outlooks one for each replica count and protocol; programs rely on their positions, so
   *     further designs do not go here
   * @param beyondQuantiles the figures that depend on delays outside the given quantiles
   */
  private record Answer(
      Map<String, String> conditions,
      List<String> assumed,
      List<String> notes,
      List<Forecast> designs,
      List<Outlook> outlooks,
      List<OpenEnds.Mark> beyondQuantiles) {}

  @Override
  public Integer call() {
    if (file == null) {
      throw new CliException(ExitCode.USAGE, "FILE is missing");
    }
    Terminal terminal = context.terminal();
    ScenarioFile given =
        ScenarioFile.read(
            UserPaths.expand(file, UserPaths.home(context.environment())),
            note -> terminal.say("note: " + note));
    List<Outlook> outlooks = new ArrayList<>();
    List<Forecast> designs = new ArrayList<>();
    for (int replicas : given.replicas()) {
      for (Protocol protocol : Protocol.values()) {
        Outlook outlook = Outlook.of(given.scenario(), protocol, replicas);
        outlooks.add(outlook);
        designs.addAll(Forecast.of(given.scenario(), outlook));
      }
    }
    for (int replicas : given.replicas()) {
      QuorumKeys.resolve(given.effective(), replicas)
          .ifPresent(quorums -> designs.add(Forecast.of(given.scenario(), quorums)));
    }
    List<OpenEnds.Mark> marks = OpenEnds.of(designs, given.scenario(), given.effective());
    if (json) {
      Answer answer =
          new Answer(given.effective(), given.assumed(), NOTES, designs, outlooks, marks);
      terminal.out().print(RunJson.write(answer));
    } else {
      double lostInPowerLoss = outlooks.get(0).durability().lostInPowerLoss();
      ForecastText.lines(designs, marks, lostInPowerLoss, given.assumed()).forEach(terminal::print);
    }
    return ExitCode.FINE;
  }
}
