package io.rvi.bench.cli.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.KeyChecks;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.doctor.LogGrowthCheck;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.experiment.latency.LatencyExperiment;
import io.rvi.bench.host.FsyncDelay;
import io.rvi.bench.jmh.ClusterParams;
import io.rvi.bench.jmh.ForkCells;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.LabException;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellSettings;
import io.rvi.bench.remote.Fleet;
import io.rvi.bench.remote.HostSpec;
import io.rvi.bench.run.FewerReplicas;
import io.rvi.bench.run.HostRoles;
import io.rvi.bench.run.Skip;
import io.rvi.bench.trial.OverloadException;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * Checks the command line before the first fork, for mistakes that would otherwise end in a stack
 * trace or go unnoticed.
 */
final class Preflight {
  private static final LogGrowthCheck.Remedies REMEDIES =
      new LogGrowthCheck.Remedies(
          "give the forks that much with -jvmArgs",
          "use rvi run, which can raise nodeHeap",
          "-p dataDir");

  private final JmhOptions options;
  private final Selection selection;
  private final Map<String, List<String>> defaults;
  private final Problems problems = new Problems();
  private final List<String> warnings = new ArrayList<>();

  private Preflight(JmhOptions options, Selection selection) {
    this.options = options;
    this.selection = selection;
    this.defaults = selection.defaults();
  }

  /**
   * Normalizes and checks the parameters, and plans the command. Call {@link JmhOptions#configure}
   * first.
   *
   * @throws ConfigException listing the problems with the command line
   */
  static PlannedCommand plan(JmhOptions options, Selection selection, Consumer<String> warnings) {
    Preflight preflight = new Preflight(options, selection);
    selection.check(options, preflight.problems);
    preflight.normalize();
    preflight.checkFlushLists();
    preflight.problems.throwIfAny();
    preflight.chooseReplicas();
    preflight.chooseDeployments();
    preflight.pairFlushClasses();
    preflight.problems.throwIfAny();
    preflight.embedIfNeeded();
    KeyChecks.limitCells(Combinations.count(options, selection));
    preflight.checkHostCount();
    preflight.warnings.addAll(OptionChecks.check(options, selection, preflight.problems));
    preflight.checkClusters();
    preflight.checkWorkload();
    preflight.problems.throwIfAny();
    preflight.chooseBaselines();
    preflight.chooseLength();
    PlannedCommand planned = PlannedCommand.of(options, selection);
    preflight.checkPlan(planned);
    preflight.checkJvmOptions();
    preflight.warnings.stream().distinct().forEach(warnings);
    return planned;
  }

  private void checkPlan(PlannedCommand planned) {
    boolean lacksLatency = planned.combinations().stream().noneMatch(Combination::isPaired);
    if (planned.combinations().isEmpty() || (options.isDefault() && lacksLatency)) {
      Skip.errors(planned.skips()).forEach(problems::add);
    }
    if (FsyncDelay.delays(options.fsyncDelay())) {
      planned.cells().stream()
          .flatMap(
              cell -> BackendSupport.of(cell.backend()).lacksFsyncDelay(cell.topology()).stream())
          .findFirst()
          .ifPresent(why -> problems.add("fsyncDelay: " + why));
    }
    options.linkDelay().ifPresent(delay -> checkLinks(planned.cells(), delay));
    problems.throwIfAny();
    warnings.addAll(planned.tableWarnings());
    new LogGrowthCheck(planned.agenda(), REMEDIES)
        .results()
        .forEach(poor -> warnings.add(poor.text()));
  }

  private void checkLinks(List<Cell> cells, String delay) {
    cells.stream()
        .filter(cell -> cell.replicas() > 1)
        .flatMap(
            cell ->
                BackendSupport.of(cell.backend())
                    .lacks(Feature.LINK_FAULTS)
                    .map(why -> why + "; remove the key or backend " + cell.backend())
                    .or(
                        () ->
                            LatencyExperiment.tooDistant(
                                delay, cell.backend(), CellSettings.failureDetection(cell)))
                    .stream())
        .findFirst()
        .ifPresent(why -> problems.add(CellKeys.ROUND_TRIP.key() + ": " + why));
  }

  private void checkJvmOptions() {
    if (options.ignoresJvmOptions()) {
      warnings.add("-jvm and -jvmArgs have no effect with -f 0, which runs in this JVM");
    }
    if (options.getJvmArgs().hasValue()
        || options.getJvmArgsAppend().hasValue()
        || options.getJvmArgsPrepend().hasValue()) {
      warnings.add(
          "-jvmArgs reaches only the client; node processes keep their own heap and collector");
    }
  }

  private Collection<String> values(String name) {
    return selection.values(options, name);
  }

  private void normalize() {
    defaults.forEach(
        (name, examples) -> {
          if (!name.equals(SettingsParameter.NAME)) {
            try {
              options.rewrite(
                  name,
                  text -> ParameterValues.normalize(name, text, examples.get(0), options.home()));
            } catch (SettingException e) {
              problems.add("-p " + name + ": " + e.complaint());
            }
          }
        });
    options.rewrite(
        SettingsParameter.NAME,
        new SettingsParameter(
                values("backend"),
                options.configuredSettings(),
                problems,
                warnings,
                options::warnInTable)
            ::normalize);
  }

  private void chooseReplicas() {
    if (options.isDefault() && !options.getParameter("replicas").hasValue()) {
      options.narrow(
          "replicas",
          DefaultBenchmarks.replicas(values("backend"), values(SettingsParameter.NAME)));
    }
  }

  /** Joins the chosen designs into one value, because each fork measures all of them. */
  private void chooseDeployments() {
    if (!defaults.containsKey(Combination.DEPLOYMENTS)) {
      return;
    }
    boolean hasFlush = options.getParameter(Combination.FLUSH).hasValue();
    List<String> choices =
        options
            .getParameter(Combination.DEPLOYMENTS)
            .orElse(List.of(hasFlush ? FlushChoices.EVERY : FlushChoices.RECOMMENDED))
            .stream()
            .flatMap(text -> ForkCells.split(text).stream())
            .map(text -> text.strip().toLowerCase(Locale.ROOT))
            .toList();
    List<String> designs =
        values(Combination.FLUSH).stream()
            .flatMap(text -> ForkCells.split(text).stream())
            .flatMap(flush -> values("backend").stream().map(backend -> backend + "/" + flush))
            .toList();
    choices.forEach(
        choice ->
            FlushChoices.complaint(choice, designs)
                .ifPresent(why -> problems.add("-p deployments: " + why)));
    options.narrow(
        Combination.DEPLOYMENTS,
        List.of(String.join(ForkCells.AND, FlushChoices.completed(choices, hasFlush))));
  }

  /** The default benchmarks give one table, so each fork measures all of its flush classes. */
  private void pairFlushClasses() {
    if (options.isDefault()) {
      Collection<String> given =
          options.getParameter(Combination.FLUSH).orElse(List.of(DefaultBenchmarks.FLUSH));
      options.narrow(Combination.FLUSH, List.of(DefaultBenchmarks.joined(given.stream())));
    }
  }

  /** The default table shows no baseline, and they would take as long as the designs. */
  private void chooseBaselines() {
    String key = LatencyExperiment.BASELINE.key();
    if (options.isDefault() && !options.getParameter(key).hasValue()) {
      options.narrow(key, List.of("false"));
    }
  }

  private void chooseLength() {
    if (!options.isDefault() || options.hasOwnLength()) {
      return;
    }
    List<Combination> paired =
        selection.entries().stream()
            .flatMap(entry -> Combinations.of(options, entry).stream())
            .filter(Combination::isPaired)
            .toList();
    ShortestLoads.seconds(options, paired).ifPresent(options::chooseLength);
    if (options.p99Limit().isPresent() && !options.getParameter(ShortestLoads.EXTRA).hasValue()) {
      options.narrow(ShortestLoads.EXTRA, List.of("" + ShortestLoads.EXTRA_SECONDS));
    }
  }

  /**
   * Plans a command again at the rate that the CPUs carry. A p99 at that rate says nothing about
   * the limit, so the limit is dropped.
   */
  static PlannedCommand lower(PlannedCommand planned, OverloadException overload) {
    JmhOptions options = planned.options();
    options.warnInTable(
        overload.getMessage()
            + ", so all designs were measured at that rate"
            + (options.p99Limit().isPresent() ? ", and the p99 limit is not judged" : "")
            + "; use more cores for the full rate");
    options.lowerRate(overload.carriedPerSecond());
    new Preflight(options, planned.selection()).chooseLength();
    return PlannedCommand.of(options, planned.selection());
  }

  private void embedIfNeeded() {
    if (!Set.of("shared", "processes").containsAll(values("topology"))) {
      return;
    }
    List<String> names =
        Stream.of("backend", Combination.BACKENDS)
            .filter(defaults::containsKey)
            .flatMap(name -> values(name).stream())
            .flatMap(list -> ForkCells.split(list).stream())
            .toList();
    BackendSupport.whyEmbedded(
            Lab.backends().stream().filter(one -> names.contains(one.name())).toList(),
            options.getParameter("topology").hasValue())
        .ifPresent(
            why -> {
              options.narrow("topology", List.of("embedded"));
              warnings.add(why);
            });
  }

  /** Whether every selected benchmark measures several clusters in each fork. */
  private boolean isPaired() {
    return selection.entries().stream()
        .allMatch(entry -> entry.getParams().orElse(Map.of()).containsKey(Combination.BACKENDS));
  }

  private void checkFlushLists() {
    if (!isPaired()
        && !options.isDefault()
        && options.getParameter(Combination.FLUSH).orElse(List.of()).stream()
            .anyMatch(text -> ForkCells.split(text).size() > 1)) {
      problems.add(
          "-p flush: only LatencyByReplicas measures classes together; separate them with commas");
    }
  }

  private void checkClusters() {
    List<Flush> flushes =
        values(Combination.FLUSH).stream()
            .flatMap(text -> ForkCells.split(text).stream())
            .map(CommonSettings.FLUSH::parse)
            .toList();
    for (String name : values("backend")) {
      BackendSupport support = BackendSupport.of(name);
      if (largest("lossRecords") > 0) {
        Skip.of(name, "disk losses", BackendSupport::lacksOfflineReading)
            .ifPresent(skip -> options.warnInTable(skip.warning()));
      }
      for (String text : values(SettingsParameter.NAME)) {
        Settings settings =
            Settings.resolve(support.backend().settings(), ClusterParams.settingsOf(name, text));
        for (Flush flush : support.among(flushes)) {
          checkSettings(support.backend(), support.withFlush(settings, flush));
        }
      }
    }
  }

  private void checkSettings(LogBackend backend, Settings settings) {
    for (String count : values("replicas")) {
      try {
        KeyChecks.checkSettings(backend, settings, Integer.parseInt(count));
        for (String text : backend.settingsWarnings(settings)) {
          warnings.add(backend.name() + ": " + text);
        }
      } catch (SettingException e) {
        impossible(e.key() + ": " + e.complaint());
        e.others().forEach(other -> impossible(other.key() + ": " + other.complaint()));
      }
    }
  }

  /**
   * Connects to the SSH hosts, if any, so that an unusable one is reported before the first fork.
   */
  static Fleet connect(JmhOptions options) throws IOException, StartException {
    List<HostSpec> hosts = new ArrayList<>();
    for (String file : options.hostsFiles()) {
      hosts.addAll(HostSpec.read(Path.of(file)));
    }
    Fleet fleet = Fleet.open(hosts);
    try {
      var unused = fleet.hosts();
      return fleet;
    } catch (LabException e) {
      fleet.close();
      throw new StartException(StartException.Kind.MACHINE, String.valueOf(e.getMessage()), e);
    }
  }

  private void checkHostCount() {
    for (String file : options.hostsFiles()) {
      try {
        List<HostSpec> listed = HostSpec.read(Path.of(file));
        int hosts = listed.size();
        skipCountsAbove(hosts);
        int used =
            HostRoles.used(
                values("backend"), largest("replicas"), selection.experiments().values());
        if (used < hosts) {
          options.useHosts(HostSpec.write(listed.subList(0, used)).toString());
        }
        if (largest("replicas") > hosts) {
          impossible(
              "-p replicas: each replica needs a host, and there are "
                  + hosts
                  + "; add hosts or lower it");
        }
      } catch (IOException | JacksonException e) {
        problems.add("-p hostsFile: is set by rvi; use -p hosts or -p inventory");
      }
    }
  }

  private void skipCountsAbove(int hosts) {
    List<Integer> counts = values("replicas").stream().map(Integer::valueOf).toList();
    Optional<FewerReplicas> fewer = FewerReplicas.of(counts, 0, hosts, "the");
    if (fewer.isPresent()) {
      options.narrow("replicas", fewer.get().kept().stream().map(String::valueOf).toList());
      options.warnInTable(fewer.get().reason());
    }
  }

  /** Locates or downloads each backend's server program before the first fork starts. */
  static void install(JmhOptions options) throws StartException {
    for (String name : options.getParameter("backend").orElse(List.of())) {
      if (Lab.backend(name) instanceof ServerBackend backend) {
        for (String text : options.getParameter(SettingsParameter.NAME).orElse(List.of(""))) {
          var unused =
              backend.install(
                  Settings.resolve(backend.settings(), ClusterParams.settingsOf(name, text)));
        }
      }
    }
  }

  private void checkWorkload() {
    for (Setting<Integer> key : WorkloadKeys.LAYOUT) {
      List<String> others = selection.without(key.key());
      if (largest(key.key()) > key.parse(key.defaultText())
          && !others.isEmpty()
          && !options.isDefault()
          && !options.shouldListWithParams()) {
        problems.add(key.key() + ": " + UnappliedKeys.complaint(others));
      }
    }
  }

  private int largest(String name) {
    return values(name).stream().mapToInt(Integer::parseInt).max().orElse(0);
  }

  /**
   * Reports a combination whose forks would fail. With {@code -foe false} the report is a warning
   * instead of an error, because the user wants the remaining combinations to run.
   */
  private void impossible(String combination) {
    if (options.shouldFailOnError().get()) {
      problems.add(combination);
    } else {
      warnings.add(combination);
    }
  }
}
