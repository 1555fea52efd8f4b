package io.rvi.bench.jmh;

import io.rvi.api.Consistency;
import io.rvi.api.Flush;
import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.internal.KeyChecks;
import io.rvi.bench.config.internal.WorkloadKeys;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.experiment.internal.cell.BackendSupport;
import io.rvi.bench.internal.engine.HostRoles;
import io.rvi.bench.internal.engine.UnequalSettings;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.internal.experiments.outage.OutageAnalysis;
import io.rvi.bench.internal.input.Problems;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.LabException;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.internal.agent.HostSpec;
import io.rvi.bench.lab.internal.fleet.Fleet;
import io.rvi.spi.Capability;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.SettingType;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import io.rvi.spi.server.ServerBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * Checks the command line before the first fork, for mistakes that would otherwise end in a stack
 * trace or go unnoticed.
 */
final class Preflight {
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
   * Normalizes and checks the parameters, and returns warnings. Call {@link JmhOptions#configure}
   * first.
   *
   * @throws ConfigException listing the problems with the command line
   */
  static List<String> prepare(JmhOptions options, Selection selection) {
    Preflight preflight = new Preflight(options, selection);
    selection.check(options, preflight.problems);
    preflight.normalize();
    preflight.checkFlushLists();
    preflight.problems.throwIfAny();
    preflight.warnings.addAll(OptionChecks.check(options, selection, preflight.problems));
    preflight.checkClusters();
    preflight.checkHostCount();
    preflight.checkWorkload();
    preflight.problems.throwIfAny();
    preflight.warnings.addAll(
        UnequalSettings.notes(
            Combinations.of(options, selection).stream()
                .flatMap(one -> one.cells().stream())
                .toList()));
    HeapCheck.warning(options, selection).ifPresent(preflight.warnings::add);
    if (options.ignoresJvmOptions()) {
      preflight.warnings.add("-jvm and -jvmArgs have no effect with -f 0, which runs in this JVM");
    }
    if (options.getJvmArgs().hasValue()
        || options.getJvmArgsAppend().hasValue()
        || options.getJvmArgsPrepend().hasValue()) {
      preflight.warnings.add(
          "-jvmArgs reaches only the client; node processes keep their own heap and collector");
    }
    return preflight.warnings.stream().distinct().toList();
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
        new SettingsParameter(values("backend"), problems, warnings)::normalize);
  }

  /** Whether every selected benchmark measures several clusters in each fork. */
  private boolean isPaired() {
    return selection.entries().stream()
        .allMatch(entry -> entry.getParams().orElse(Map.of()).containsKey(Combination.BACKENDS));
  }

  private void checkFlushLists() {
    if (!isPaired()
        && values(Combination.FLUSH).stream()
            .anyMatch(text -> LatencyByReplicas.split(text).size() > 1)) {
      problems.add(
          "-p flush: only LatencyByReplicas measures classes together; separate them with commas");
    }
  }

  private void checkClusters() {
    List<String> flushes =
        values(Combination.FLUSH).stream()
            .flatMap(text -> LatencyByReplicas.split(text).stream())
            .distinct()
            .toList();
    for (String name : values("backend")) {
      LogBackend backend = Lab.backend(name);
      BackendSupport support = new BackendSupport(backend);
      checkSupport(support);
      for (String text : values(SettingsParameter.NAME)) {
        Map<String, String> given = ClusterParams.settingsOf(name, text);
        for (String flush : flushes) {
          given.put(CommonSettings.FLUSH.key(), flush);
          Optional<String> lacking = support.lacks(CommonSettings.FLUSH.parse(flush));
          refuse(name, "-p flush=" + flush, lacking);
          if (lacking.isEmpty()) {
            checkCluster(backend, given);
          }
        }
      }
    }
  }

  private void checkSupport(BackendSupport support) {
    String name = support.backend().name();
    for (String topology : values("topology")) {
      refuse(
          name,
          "-p topology=" + topology,
          support.lacks(SettingType.oneOf(Topology.class).parse(topology)));
    }
    selection
        .experiments()
        .forEach(
            (benchmark, experiment) ->
                refuse(
                    name,
                    benchmark,
                    support.lacksExperiment(experiment).map(why -> why + "; exclude it with -e")));
    if (values("consistency").contains(Consistency.LINEARIZABLE.name())
        && !support.backend().capabilities().contains(Capability.LINEARIZABLE_READS)) {
      impossible(name + " has no linearizable reads; use -p consistency=COMMITTED");
    }
    if (largest("lossRecords") > 0) {
      support
          .lacksOfflineReading()
          .ifPresent(why -> warnings.add(name + " skips disk losses: " + why));
    }
  }

  private void refuse(String backend, String what, Optional<String> reason) {
    reason.ifPresent(why -> impossible(backend + " cannot run " + what + ": " + why));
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

  private void checkCluster(LogBackend backend, Map<String, String> given) {
    for (String count : values("replicas")) {
      int replicas = Integer.parseInt(count);
      Map<String, String> fitted =
          isPaired() ? Combinations.fitted(given, replicas, largest("replicas")) : given;
      if (!fitted.equals(given)) {
        warnings.add(
            "%s cannot reach %s with replicas=%d, so that count runs at min ISR %d"
                .formatted(backend.name(), Cell.MIN_IN_SYNC, replicas, replicas));
      }
      Settings settings = Settings.resolve(backend.settings(), fitted);
      checkEvents(backend.name(), replicas);
      try {
        KeyChecks.checkCluster(backend, settings, replicas, largest("recordBytes"));
      } catch (SettingException e) {
        impossible(e.key() + ": " + e.complaint());
      }
    }
  }

  private void checkEvents(String backend, int replicas) {
    for (String event : values("event")) {
      for (String name : values("topology")) {
        Topology topology = SettingType.oneOf(Topology.class).parse(name);
        Cell cell =
            new Cell(
                backend, replicas, Flush.NONE, Cell.RECORD_BYTES_MIN, topology, Map.of(), false);
        if (!OutageAnalysis.appliesTo(OutageEvent.valueOf(event), cell)) {
          String cluster = "backend=" + backend + ", replicas=" + replicas + ", topology=" + name;
          impossible("-p event: " + event + " cannot happen with " + cluster + "; change one");
        }
      }
    }
  }

  private void checkWorkload() {
    boolean isSpread = false;
    for (Setting<Integer> key : WorkloadKeys.LAYOUT) {
      if (largest(key.key()) > key.parse(key.defaultText())) {
        isSpread = true;
        warnUnused(key.key());
      }
    }
    int consumers = largest("consumers");
    int partitions = values("partitions").stream().mapToInt(Integer::parseInt).min().orElse(1);
    if (defaults.containsKey("consumers") && consumers > partitions) {
      impossible("consumers: " + WorkloadKeys.tooManyConsumers(consumers, partitions));
    }
    if (isSpread && values("operation").stream().anyMatch(kind -> !kind.equals("append"))) {
      impossible(
          "-p operation: partitions, producers and consumers apply only to append; with"
              + " consumers, it also reports when records become visible");
    }
  }

  private void warnUnused(String parameter) {
    List<String> benchmarks = selection.without(parameter);
    if (!benchmarks.isEmpty()) {
      warnings.add(parameter + ": not used by " + String.join(", ", benchmarks));
    }
  }

  private int largest(String name) {
    return values(name).stream().mapToInt(Integer::parseInt).max().orElse(0);
  }

  /**
   * Reports a combination that cannot run. With {@code -foe false} the report is a warning instead
   * of an error, because the user wants the remaining combinations to run.
   */
  private void impossible(String combination) {
    if (options.shouldFailOnError().get()) {
      problems.add(combination);
    } else {
      warnings.add(combination);
    }
  }
}
