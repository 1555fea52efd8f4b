package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.NoSuchBundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.OpenEnds;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.UserPaths;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.model.Forecast;
import io.rvi.bench.model.Outlook;
import io.rvi.bench.model.Protocol;
import io.rvi.bench.model.QuorumKeys;
import io.rvi.bench.predict.LatencyModel;
import io.rvi.bench.predict.ScenarioFile;
import io.rvi.bench.run.RunConfigReader;
import io.rvi.bench.terminal.CliException;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code rvi predict}, which models both protocols for a deployment given in a file. */
@Command(
    description = {
      "Model both protocols for your network, disks and failure rates.",
      "Predicts latency, failures survived, availability, durability and cost"
          + " without starting a cluster. Add --from to compare the latencies of backends."
    })
final class PredictCommand implements Callable<Integer> {
  private static final List<String> NOTES =
      List.of(
          "designs holds the forecasts. A design with modelOnly has no backend, so no run can"
              + " check it.",
          "outlooks holds pessimistic bounds: ISR's availability assumes that writes always need"
              + " ZooKeeper, and yearlyLossAtAck that every record stays on the fewest replicas"
              + " allowed.",
          "The latencies in designs and outlooks omit the implementations' own cost, so they do not"
              + " say which backend is faster. With --from, fitted holds latencies that include"
              + " it.",
          "A rateMax whose tightest is among assumedLimits is an assumption, not a prediction.");

  @Mixin private final BundleOptions options;

  @Parameters(paramLabel = "FILE", description = "YAML file describing the deployment.")
  private @Nullable Path file;

  @Option(
      names = "--from",
      paramLabel = "BUNDLE",
      description =
          "Add each backend's overhead as measured in this bundle, such as LatencyByReplicas.")
  private @Nullable String from;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  private final Context context;

  PredictCommand(Context context) {
    this.context = context;
    this.options = new BundleOptions(context);
  }

  /**
   * The JSON output.
   *
   * @param conditions the effective value of every key
   * @param assumed the keys that the file leaves at their defaults
   * @param outlooks the pessimistic bounds for each replica count and protocol. Programs rely on
   *     the positions in this list, so other designs must not be added to it
   * @param beyondQuantiles the figures that depend on delays outside the given quantiles
   * @param fitted the latencies including measured overheads, or null without {@code --from}
   */
  private record Answer(
      Map<String, String> conditions,
      List<String> assumed,
      List<String> assumedLimits,
      List<String> notes,
      List<Forecast> designs,
      List<Outlook> outlooks,
      List<OpenEnds.Mark> beyondQuantiles,
      @Nullable FittedLatency fitted,
      @Nullable Double p99LimitMs) {}

  @Override
  public Integer call() throws BundleException, NoSuchBundleException {
    if (file == null) {
      throw new CliException(ExitCode.USAGE, "FILE is missing");
    }
    Terminal terminal = context.terminal();
    ScenarioFile given =
        ScenarioFile.read(
            UserPaths.expand(file, UserPaths.home(context.environment())),
            new RunConfigReader(context.backends()),
            note -> terminal.say("note: " + note));
    given.deployment().value(RunKeys.OUTPUT).map(Path::of).ifPresent(options::defaultTo);
    FittedLatency fitted = from == null ? null : fit(from, given);
    List<Outlook> outlooks = new ArrayList<>();
    List<Forecast> designs = new ArrayList<>();
    for (int replicas : given.replicas()) {
      for (Protocol protocol : Protocol.values()) {
        Outlook outlook = Outlook.of(given.scenario(), protocol, replicas);
        outlooks.add(outlook);
        if (given.deployment().includes(protocol)) {
          designs.addAll(Forecast.of(given.scenario(), outlook));
        }
      }
    }
    for (int replicas : given.replicas()) {
      QuorumKeys.resolve(given.effective(), replicas)
          .ifPresent(quorums -> designs.add(Forecast.of(given.scenario(), quorums)));
    }
    List<OpenEnds.Mark> marks = OpenEnds.of(designs, given.scenario(), given.effective());
    Double limitMs =
        given
            .deployment()
            .value(RunKeys.P99_LIMIT)
            .filter(limit -> !limit.isZero())
            .map(limit -> limit.toNanos() / 1e6)
            .orElse(null);
    if (json) {
      Map<String, String> conditions = new TreeMap<>();
      given.effective().forEach((key, text) -> conditions.put(ScenarioFile.inJson(key), text));
      Answer answer =
          new Answer(
              conditions,
              given.assumed().stream().map(ScenarioFile::inJson).toList(),
              given.assumedLimits(),
              NOTES,
              designs,
              outlooks,
              marks,
              fitted,
              limitMs);
      terminal.out().print(RunFiles.write(answer));
    } else {
      double lostInPowerLoss = outlooks.get(0).durability().lostInPowerLoss();
      ForecastText.lines(designs, fitted, marks, lostInPowerLoss, given).forEach(terminal::print);
      if (limitMs != null) {
        ForecastText.limit(designs, limitMs, given).forEach(terminal::print);
      }
    }
    return ExitCode.FINE;
  }

  private FittedLatency fit(String name, ScenarioFile given)
      throws BundleException, NoSuchBundleException {
    Bundle bundle = options.findIntact(name);
    if (bundle.validity() == Validity.INVALID) {
      throw new CliException(
          ExitCode.RUN_INVALID,
          "bundle " + bundle.id() + " must not be used: " + String.join("; ", bundle.reasons()));
    }
    Optional<LatencyModel> model = LatencyModel.fit(bundle);
    if (model.isEmpty()) {
      throw new CliException(
          ExitCode.USAGE,
          ("bundle " + bundle.id() + " has no median and p99 of appends to one partition,")
              + " from separate processes and without added delay; use --from LatencyByReplicas,"
              + " or a run of --preset parity");
    }
    FittedLatency fitted = FittedLatency.of(model.get(), given);
    if (fitted.latencies().isEmpty()) {
      String flush = given.scenario().load().persistence().name().toLowerCase(Locale.ROOT);
      String replicas =
          given.replicas().stream().map(String::valueOf).collect(Collectors.joining(","));
      throw new CliException(
          ExitCode.USAGE,
          ("bundle " + bundle.id() + " has no latency with flush " + flush)
              + (" and replicas " + replicas + "; measure it with rvi run --preset parity")
              + (" -P replicas=" + replicas + " -P flush=" + flush));
    }
    return fitted;
  }
}
