package io.rvi.bench.analysis;

import io.rvi.bench.analysis.Measurement.Condition;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RecordedParity;
import io.rvi.bench.bundle.RecordedSettings;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.FigureContext;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.figure.SettingWords;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Layouts;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Rules;
import io.rvi.spi.ParityItem;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the basis of each figure, which says what the figure is and how it was measured. The basis
 * combines the experiment's description with the conditions that the run recorded.
 */
public final class BasisBuilder {
  /** The units of times, rates and their ratios, as opposed to counts and sizes. */
  private static final Set<String> SPEEDS = Set.of("ms", "us", "records/s", "x");

  private final RunData run;
  private final Map<String, Cell> cells = new HashMap<>();
  private final RecordedParity parity;
  private final RecordedEnvironment environment;
  private final Deviations deviations;
  private final boolean lacksC2;
  private final boolean isCold;
  private final String simulatedDisk;
  private final boolean sharesKernel;

  private final List<String> javaReleases;

  /** Reads the run's configuration and environment, if it has a bundle. */
  public BasisBuilder(RunData run) {
    this.run = run;
    CellFilter.cells(run.plan()).forEach(cell -> cells.putIfAbsent(cell.name(), cell));
    parity = new RecordedParity(run.json(RecordedParity.PATH));
    environment = new RecordedEnvironment(run.json(RecordedEnvironment.PATH));
    RecordedSettings settings = run.settings();
    simulatedDisk = Figures.simulatedDisk(settings.fsyncDelay().orElse(""), Rules.of(run.plan()));
    deviations = run.read(Deviations.PATH, Deviations.class).orElse(Deviations.NONE);
    lacksC2 = settings.lacksC2();
    isCold = lacksC2 || run.json(RunFiles.JMH_PLAN).path("coldJvms").asBoolean(false);
    sharesKernel = !environment.sharedKernels().isEmpty();
    javaReleases = RecordedEnvironment.javaReleases(environment.hosts());
  }

  /** Whether the nodes ran without the optimizing compiler, or JMH warmed them too briefly. */
  public boolean isCold() {
    return isCold;
  }

  /** The basis to store for a figure. */
  public Basis of(DescribedFigure described) {
    Measurement how = described.measurement();
    boolean hasValue = described.figure().value() != null;
    // A load that missed its rate has no value, but its conditions still matter.
    boolean isMeasured = (hasValue ? described.size() : how.made) > 0;
    // A crash trial may halt nodes inside the client's JVM, where the loads also ran. Like those
    // loads, a write stall that is timed there must not be cited, but counts from the same trials
    // can be. The marks (warnings) of the loads do not apply to the stall.
    boolean isHaltedTime = isHalted(how) && SPEEDS.contains(described.figure().unit());
    Predicate<Basis.Trait> has =
        trait ->
            switch (trait) {
              case MEASURED -> isMeasured;
              case UNDER_LOAD -> how.traits.contains(trait) || isHaltedTime;
              case SPEED ->
                  how.traits.contains(trait) && isMeasured && isSpeed(described.figure().unit());
              case OWN_MARKS ->
                  (how.traits.contains(trait) || isHaltedTime)
                      && Rules.of(run.plan()).marksFigures();
            };
    // The deviations come first, because a citation that is too long drops its last caveats.
    List<String> caveats = new ArrayList<>(deviations.labels(how.cells::contains));
    if (isCold && has.test(Basis.Trait.SPEED)) {
      caveats.add("cold JVMs");
    }
    if (javaReleases.size() > 1 && has.test(Basis.Trait.SPEED)) {

      caveats.add("hosts mix Java " + String.join(" and ", javaReleases));
    }
    caveats.addAll(how.caveats);
    Cell cell = how.cell != null ? how.cell : cells.get(how.cellName);
    String load = isMeasured ? how.load.apply(run) : "";
    List<String> conditions =
        cell == null ? withoutCell(how, load) : conditions(how, cell, isMeasured, load);
    return new Basis(
        described.meaning(),
        Objects.requireNonNullElse(how.counted, described.figure().unit()),
        hasValue && isMeasured ? sample(how, described.size()) : null,
        cell == null ? how.existing : words(cell),
        load,
        Stream.concat(Stream.of(simulatedDisk).filter(disk -> !disk.isEmpty()), conditions.stream())
            .toList(),
        caveats,
        new Basis.Subject(
            how.experiment,
            List.copyOf(how.cells),
            how.part,
            Stream.of(Basis.Trait.values()).filter(has).toList()),
        new FigureContext(how.role, how.against, how.total, how.served, how.level, how.powerLoss));
  }

  private boolean isSpeed(String unit) {
    return SPEEDS.contains(unit)
        || (unit.equals("ops/s") && Rules.of(run.plan()).treatsJmhThroughputAsSpeed());
  }

  private boolean isHalted(Measurement how) {
    return how.conditions.contains(Condition.GRID_CRASH) && Pairing.haltsNodes(run.plan());
  }

  private static List<String> withoutCell(Measurement how, String load) {
    return how.existing.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(load), how.phrases.stream())
            .filter(phrase -> !phrase.isEmpty())
            .toList();
  }

  private static Sample sample(Measurement how, long size) {
    return new Sample(
        how.unit,
        size,
        how.showsShare ? Math.max(size, how.made) : size,
        Objects.requireNonNullElse(how.clusters, size));
  }

  private static String words(Cell cell) {
    return String.join(
        ", ",
        cell.backend(),
        Figures.count(cell.replicas(), "replica", "replicas"),
        Figures.flush(cell.flushInEffect()),
        cell.recordBytes() + " B records");
  }

  private List<String> conditions(Measurement how, Cell cell, boolean isMeasured, String load) {
    List<String> conditions = replication(how, cell);
    if (isMeasured) {
      LoadSpec loadSpec = run.plan().loadSpec();
      boolean hasWorkload = how.conditions.contains(Condition.WORKLOAD);
      conditions.add(load);
      // The zones come early, because a citation that is too long drops its last conditions.
      boolean isInZones = how.conditions.contains(Condition.ZONES) && cell.topology().isRemote();
      conditions.add(isInZones ? zones() : "");
      conditions.addAll(how.phrases);
      conditions.add(hasWorkload ? Layouts.inWords(Layouts.of(loadSpec)) : "");
      conditions.add(
          how.conditions.contains(Condition.LINK_DELAY) && Loads.delay(loadSpec, cell).isPresent()
              ? "link delay " + loadSpec.linkDelay()
              : "");
      conditions.add(hasWorkload && loadSpec.warmUpMax() == null ? "fixed warm-up" : "");
      // Read the effective value that the backend reported in parity.json, because a backend's own
      // timeouts can override the failureDetection key.
      String detection = parity.stated(ParityItem.FAILURE_DETECTION, cell.backend()).orElse("");
      conditions.add(
          how.conditions.contains(Condition.FAILURE_DETECTION) && !detection.isEmpty()
              ? "failure detection " + detection
              : "");
      conditions.add(lacksC2 ? "C2 off" : "");
      conditions.add(
          switch (how.conditions.contains(Condition.GRID_LOAD) && Pairing.isInOneJvm(run.plan())
              ? Topology.EMBEDDED
              : cell.topology()) {
            case EMBEDDED -> Basis.ONE_JVM;
            case HOSTS -> sharesKernel ? "hosts that share a kernel" : "one host per node";
            case KUBERNETES -> sharesKernel ? "pods that share a node" : "one pod per machine";
            case SHARED, PROCESSES -> isHalted(how) ? "nodes halted in one JVM" : "one host";
          });
      boolean isShared =
          how.conditions.contains(Condition.GRID_LOAD)
              && new SharedClusters(run.plan()).hasOneServerJvm(cell);
      conditions.add(isShared ? Basis.SERVER_JVM : "");
    }
    conditions.addAll(SettingWords.of(cell));
    return conditions.stream().filter(phrase -> !phrase.isEmpty()).toList();
  }

  /** Returns the replication conditions, such as min ISR, that are needed to interpret a figure. */
  private static List<String> replication(Measurement how, Cell cell) {
    List<String> conditions = new ArrayList<>();
    if (cell.declaration().protocol() == ReplicationProtocol.IN_SYNC_SET
        || cell.settings().containsKey(Cell.MIN_IN_SYNC)) {
      conditions.add(Cell.MIN_IN_SYNC + "=" + cell.minInSync());
    }
    String service = Deployments.service(cell.declaration());
    if (how.conditions.contains(Condition.SERVICE_KEPT_RUNNING) && !service.isEmpty()) {
      conditions.add("separate " + service + " kept running");
    }
    if (cell.has(Cell.Trait.KEY_VALUE_STORE)) {
      conditions.add("a key-value store used as a log");
    }
    return conditions;
  }

  /** Describes the zones, such as {@code 3 zones, all clients in one of them}. */
  private String zones() {
    List<String> zones = environment.zones();
    String client = environment.clientZone();
    if (zones.isEmpty()) {
      return "zones unknown, all clients on one machine";
    }
    return Figures.count(zones.size(), "zone", "zones")
        + ", all clients "
        + (client.isEmpty()
            ? "on one machine"
            : zones.contains(client) ? "in one of them" : "in another zone");
  }
}
