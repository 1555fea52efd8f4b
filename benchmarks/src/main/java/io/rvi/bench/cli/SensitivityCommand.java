package io.rvi.bench.cli;

import io.rvi.bench.analysis.DecisionTables;
import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.Preset;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.doctor.PreflightChecks;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.PlannedRun;
import io.rvi.bench.terminal.Context;
import io.rvi.bench.terminal.ExitCode;
import io.rvi.bench.terminal.Terminal;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code rvi sensitivity}, which shows whether a comparison depends on a setting. It
 * repeats the run for each variation and prints the latency ratio of the two backends. Both sides
 * of a ratio are measured in the same run, interleaved.
 */
@Command(
    description = {
      "Measure how settings change the latency ratio of two backends.",
      "Runs once as configured and once per --vary. Each run writes a bundle."
    })
final class SensitivityCommand implements Callable<Integer> {
  private static final String AS_CONFIGURED = "as configured";

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Option(
      names = "--vary",
      paramLabel = "KEY=VALUE",
      required = true,
      description = "Setting to change in an additional run. Repeatable.")
  private List<String> variations = new ArrayList<>();

  private final Context context;

  SensitivityCommand(Context context) {
    this.context = context;
  }

  @Override
  public Integer call() throws IOException, StartException, InterruptedException {
    List<String> names = new ArrayList<>(List.of(AS_CONFIGURED));
    names.addAll(variations);
    List<PlannedRun> runs = new ArrayList<>();
    // Read all configurations before the first run, so that a misspelled key fails at once.
    for (String name : names) {
      runs.add(plan(name));
    }
    for (PlannedRun run : runs) {
      Fleet fleet = RunHosts.connect(run, context);
      try (fleet) {
        new PreflightChecks(run, context, fleet).requireFit(context.terminal());
      }
    }
    List<Ratio> ratios = new ArrayList<>();
    for (int i = 0; i < runs.size(); i++) {
      context.terminal().say("run " + (i + 1) + " of " + runs.size() + ": " + names.get(i));
      RunSession session = new RunSession(quiet(), runs.get(i), options.file());
      int exitCode;
      Fleet fleet = RunHosts.connect(runs.get(i), context);
      try (fleet) {
        exitCode = session.run(fleet, false);
      }
      if (exitCode == ExitCode.INTERRUPTED) {
        return exitCode;
      }
      ratios.add(Ratio.of(names.get(i), exitCode, Bundle.open(session.bundle().orElseThrow())));
    }
    print(ratios);
    return ExitCode.gravest(ratios.stream().map(Ratio::exitCode).toList());
  }

  private PlannedRun plan(String variation) {
    List<String> keys = new ArrayList<>();
    if (!options.read(context, List.of()).origin(OneJvm.KEY).isUsers()) {
      // Use separate processes for every variation. By default, some variations would run in one
      // JVM and others in separate processes.
      keys.add(OneJvm.KEY.key() + "=false");
    }
    if (!variation.equals(AS_CONFIGURED)) {
      keys.add(variation);
    }
    RunConfig config = options.read(context, keys);
    if (config.preset() == Preset.QUICK && !config.origin(CommonSettings.FLUSH).isUsers()) {
      // Keep only the flush setting that applies to every replica count. The default preset would
      // add a second one for three replicas.
      keys.add("flush=" + CommonSettings.FLUSH.type().writer().apply(config.grid().mainFlush()));
      config = options.read(context, keys);
    }
    if (config.grid().backends().size() != 2
        || config.grid().points().size() != 2
        || config.recordSizes().size() != 1) {
      throw new ConfigException(
          variation
              + ": sensitivity needs exactly two backends, one replica count, one flush class and"
              + " one record size");
    }
    if (variation.strip().startsWith("backendPath")) {
      throw new ConfigException(
          variation + ": cannot vary in one process; use rvi run and rvi compare");
    }
    PlannedRun run = plan(variation, config);
    Collection<Cell> measured = DecisionTables.tabled(run.plan());
    if (measured.stream().map(Cell::backend).distinct().count() < 2) {
      throw new ConfigException(variation + ": one backend skips this experiment; see rvi plan");
    }
    return run;
  }

  private static PlannedRun plan(String variation, RunConfig config) {
    try {
      return PlanDraft.plan(config);
    } catch (ConfigException e) {
      throw ConfigException.of(e.problems().stream().map(one -> variation + ": " + one).toList());
    }
  }

  /**
   * Returns a context that discards standard output. The decision table that a run would print
   * there is also stored in the run's bundle.
   */
  private Context quiet() {
    Terminal terminal = context.terminal();
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    return new Context(
        new Terminal(
            nowhere,
            terminal.err(),
            terminal.isInteractive(),
            terminal.hasColour(),
            terminal.columns()),
        context.environment(),
        context.backends());
  }

  private void print(List<Ratio> ratios) {
    Terminal terminal = context.terminal();
    Ratio base = ratios.get(0);
    terminal.print(
        String.format(
            Locale.ROOT,
            "| setting | %s p50 | %s p50 | ratio | change | %s p99 | %s p99 | ratio | bundle |",
            base.one().backend(),
            base.other().backend(),
            base.one().backend(),
            base.other().backend()));
    terminal.print("| :-- | --: | --: | --: | --: | --: | --: | --: | :-- |");
    for (Ratio ratio : ratios) {
      Double p50 = ratio.p50();
      Double before = base.p50();
      terminal.print(
          String.format(
              Locale.ROOT,
              "| %s | %s | %s | %s | %s | %s | %s | %s | %s |",
              ratio.name(),
              ratio.one().p50().text(),
              ratio.other().p50().text(),
              times(p50),
              p50 == null || before == null ? "n/a" : times(p50 / before),
              ratio.one().p99().text(),
              ratio.other().p99().text(),
              times(Ratio.of(ratio.one().p99(), ratio.other().p99())),
              ratio.bundle()));
    }
  }

  private static String times(@Nullable Double ratio) {
    return ratio == null ? "n/a" : Figure.of(ratio, "x", 1).text();
  }

  /** A percentile as the table shows it. {@code value} is null if it cannot enter a ratio. */
  private record Time(String text, @Nullable Double value) {
    static Time of(Figure figure) {
      return CitingRule.judgeTime(figure.marks())
          .withholding()
          .map(reason -> new Time(reason.label(), null))
          .orElse(new Time(figure.text(), figure.atLeast() ? null : figure.value()));
    }
  }

  /** One backend's latency in one run. */
  private record Side(String backend, Time p50, Time p99) {
    static Side of(DecisionTable.Row row) {
      return new Side(row.backend(), Time.of(row.load().p50()), Time.of(row.load().p99()));
    }
  }

  /** The results of the two backends in one run. */
  private record Ratio(String name, int exitCode, Side one, Side other, String bundle) {
    static Ratio of(String name, int exitCode, Bundle bundle) throws BundleException {
      List<DecisionTable.Row> rows =
          RunFiles.read(bundle.read(RunFiles.TABLE), DecisionTable.class).rows();
      return new Ratio(name, exitCode, Side.of(rows.get(0)), Side.of(rows.get(1)), bundle.id());
    }

    /** The p50 of the second backend divided by the p50 of the first. */
    @Nullable Double p50() {
      return of(one.p50(), other.p50());
    }

    static @Nullable Double of(Time under, Time over) {
      Double first = under.value();
      Double second = over.value();
      return first == null || second == null || first == 0 ? null : second / first;
    }
  }
}
