package io.rvi.bench.run;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.bundle.Deviations;
import io.rvi.bench.config.CellKeys;
import io.rvi.bench.config.FlushChoices;
import io.rvi.bench.config.Grid;
import io.rvi.bench.config.MinInSyncSweep;
import io.rvi.bench.config.OneJvm;
import io.rvi.bench.config.RunConfig;
import io.rvi.bench.config.RunKeys;
import io.rvi.bench.config.WorkloadKeys;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LabZooKeeper;
import io.rvi.bench.plan.LoadScope;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.report.Analyses;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Feature;
import io.rvi.spi.SettingType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A plan under construction. Each selected experiment adds to it in turn. */
public final class PlanDraft {
  private final RunConfig config;
  private final Map<Grid.Point, List<Cell>> grid = new HashMap<>();
  private final Map<List<Plan.Extra>, Task> extras = new LinkedHashMap<>();
  private final Map<String, String> files = new TreeMap<>();
  private final Set<String> notes = new LinkedHashSet<>();
  private final Map<String, Set<String>> skipped = new HashMap<>();
  private final Set<String> misfits = new LinkedHashSet<>();
  private final Set<String> needVolumes = new LinkedHashSet<>();
  private final Plan.Builder wanted;
  private @Nullable Function<List<Cell>, Optional<LoadScope>> scope;
  private String experiment = "";

  /**
   * The number of rounds into which the measurement of a load is split. Each third of a measurement
   * needs at least one round, because drift is detected by comparing the medians of the thirds.
   */
  private int rounds = 3;

  private PlanDraft(RunConfig config) {
    this.config = config;
    wanted =
        Plan.builder(config.preset().label()).seed(config.seed()).repetitions(config.repetitions());
  }

  /** Plans a run, or throws a {@code ConfigException}. */
  public static PlannedRun plan(RunConfig config) {
    PlanDraft draft = new PlanDraft(config);
    List<String> single = new ArrayList<>();
    for (Experiment one : Experiments.all()) {
      if (!one.isSelectable() || config.value(Experiments.KEY).contains(one.name())) {
        draft.experiment = one.name();
        int before = draft.extras.size();
        one.plan(draft);
        if (!one.usesWorkloadKeys() && (one.isSelectable() || draft.extras.size() > before)) {
          single.add(one.name());
        }
      }
    }
    if (!single.isEmpty() && !WorkloadKeys.layout(config).equals(Workload.Layout.SINGLE)) {
      draft.note(
          "partitions, producers and consumers do not apply to "
              + String.join(", ", single)
              + ": one producer writes to one partition there");
    }
    return draft.finish();
  }

  /** The run's configuration. */
  public RunConfig config() {
    return config;
  }

  /** Whether a backend can run the experiment being planned; if not, the user is told why. */
  public boolean supports(String backend) {
    return !skips(Skip.ofTopology(backend, config.topology(), config.value(OneJvm.KEY)))
        && !skips(backend, experiment, support -> support.lacksExperiment(experiment));
  }

  private boolean supports(Grid.Point point) {
    return supports(point.backend())
        && !skips(Skip.ofFlush(point.backend(), point.flush()))
        && fits(cell(point, Map.of()));
  }

  /** Whether a cell could commit a record; if not, the user is told why. */
  private boolean fits(Cell cell) {
    Optional<String> skip = Skip.ofMisfit(cell).map(Skip::warning);
    skip.ifPresent(this::note);
    skip.ifPresent(misfits::add);
    return skip.isEmpty();
  }

  private boolean skips(Optional<Skip> skip) {
    skip.ifPresent(
        one -> {
          note(one.warning());
          skipped.computeIfAbsent(one.subject(), any -> new LinkedHashSet<>()).add(one.warning());
        });
    return skip.isPresent();
  }

  /** Whether a backend has a reason to skip some work; if so, the user is told. */
  public boolean skips(
      String backend, String work, Function<BackendSupport, Optional<String>> reason) {
    return skips(Skip.of(backend, work, reason));
  }

  /** Whether a backend must skip some work because it lacks a feature; if so, the user is told. */
  public boolean skips(String backend, String work, Feature needed) {
    return skips(backend, work, support -> support.lacks(needed));
  }

  /** Tells the user what the plan leaves out. */
  public void note(String text) {
    notes.add(text);
  }

  /**
   * The grid's points that the key {@code deployments} selects, for the backends that support the
   * experiment. A point is a configured combination of backend, replica count and flush class.
   */
  public List<Grid.Point> points() {

    return FlushChoices.among(config, config.grid().points()).stream()
        .filter(this::supports)
        .toList();
  }

  /** Whether a point has the first of the flush classes in which its backend runs. */
  public boolean hasFirstFlush(Grid.Point point) {
    return FlushChoices.among(config, config.grid().points()).stream()
        .filter(one -> one.backend().equals(point.backend()))
        .filter(one -> BackendSupport.of(one.backend()).lacks(one.flush()).isEmpty())
        .limit(1)
        .anyMatch(first -> first.flush() == point.flush());
  }

  /** A cell for each replica count, record size and backend that supports the experiment. */
  public List<Cell> cells(List<Integer> counts, Flush flush) {
    return atEverySize(configuredCells(config.grid().backends(), counts, flush));
  }

  private List<Cell> configuredCells(List<String> backends, List<Integer> counts, Flush flush) {
    List<Cell> cells = new ArrayList<>();
    for (int count : counts) {
      backends.stream()
          .map(name -> new Grid.Point(name, count, flush))
          .filter(this::supports)
          .forEach(point -> cells.add(cell(point, Map.of())));
    }
    return cells;
  }

  /**
   * Returns the {@link #cells}, each followed by its variants with other min ISR values (see {@link
   * #designs(Cell)}).
   */
  public List<Cell> designs(List<Integer> counts, Flush flush) {
    return designs(config.grid().backends(), counts, flush);
  }

  /** Like {@link #designs(List, Flush)}, but only for the given backends. */
  public List<Cell> designs(List<String> backends, List<Integer> counts, Flush flush) {
    return atEverySize(
        configuredCells(backends, counts, flush).stream()
            .flatMap(cell -> designs(cell).stream())
            .toList());
  }

  /** Returns a copy of the cells for each record size that fits them, smallest size first. */
  public List<Cell> atEverySize(List<Cell> cells) {
    return config.recordSizes().stream()
        .flatMap(bytes -> cells.stream().map(cell -> withRecordBytes(cell, bytes)))
        .filter(this::fits)
        .toList();
  }

  /** Returns a copy of the cell with a different record size. */
  public static Cell withRecordBytes(Cell cell, int bytes) {
    return new Cell(
        cell.backend(),
        cell.replicas(),
        cell.flush(),
        bytes,
        cell.topology(),
        cell.settings(),
        cell.crashes(),
        cell.declaration());
  }

  /**
   * Returns the configured cell, followed by its {@code variants} with other min ISR values. Those
   * values come from the key {@code minInSync} or from the backend's settings.
   */
  public List<Cell> designs(Cell configured) {
    Map<String, Cell> byName = new LinkedHashMap<>(Map.of(configured.name(), configured));
    variants(new Grid.Point(configured.backend(), configured.replicas(), configured.flush()))
        .forEach(cell -> byName.putIfAbsent(cell.name(), cell));
    return List.copyOf(byName.values());
  }

  /**
   * Returns one cell for each min ISR value that the user listed for the point's backend, or a
   * single cell if there is no such list.
   */
  public List<Cell> swept(Grid.Point point) {
    List<Integer> values = sweep(point.backend());
    return values.isEmpty() ? List.of(cell(point, Map.of())) : atMinInSync(point, values);
  }

  /** Returns the backend's min ISR values if several are listed, and otherwise an empty list. */
  private List<Integer> sweep(String backend) {
    return config.assignments().stream()
        .filter(one -> one.key().equals(backend + "." + Cell.MIN_IN_SYNC))
        .map(one -> MinInSyncSweep.values(one.text()))
        .filter(values -> values.size() > 1)
        .findAny()
        .orElse(List.of());
  }

  private List<Cell> atMinInSync(Grid.Point point, Collection<Integer> values) {
    return values.stream()
        .map(one -> cell(point, Map.of(Cell.MIN_IN_SYNC, one.toString())))
        .filter(this::fits)
        .toList();
  }

  /**
   * Returns one cell for each min ISR value that is listed in the key {@code minInSync} or in the
   * backend's settings. If {@code minInSync} does not apply, returns the {@link #swept} cells.
   */
  public List<Cell> variants(Grid.Point point) {
    Set<Integer> values = new TreeSet<>(CellKeys.minInSyncAt(config, point.replicas()));
    boolean hasKey =
        Lab.backend(point.backend()).settings().stream()
            .anyMatch(setting -> setting.key().equals(Cell.MIN_IN_SYNC));
    // The user's value for this backend wins over a preset's list.
    boolean isOverridden =
        isUsers(point.backend() + "." + Cell.MIN_IN_SYNC) && !isUsers("minInSync");
    if (!hasKey || isOverridden || values.isEmpty()) {
      return swept(point);
    }
    values.addAll(sweep(point.backend()));
    return atMinInSync(point, values);
  }

  private boolean isUsers(String key) {
    return config.assignments().stream()
        .anyMatch(one -> one.key().equals(key) && one.origin().isUsers());
  }

  /** Only the latency experiment shares server JVMs, so the cells of other runs do not claim to. */
  private Topology topology() {
    boolean canShare =
        !config.value(OneJvm.KEY)
            && Experiments.named(config.value(Experiments.KEY)).stream()
                .anyMatch(one -> one.keys().contains(OneJvm.KEY));
    return config.topology() == Topology.SHARED && !canShare
        ? Topology.PROCESSES
        : config.topology();
  }

  /** The cell of a point at the smallest record size, with some of its settings overridden. */
  public Cell cell(Grid.Point point, Map<String, String> overrides) {
    Map<String, String> settings = new TreeMap<>(config.settingsOf(point.backend()).given());
    settings.putAll(overrides);
    int bytes = config.recordSizes().get(0);
    Cell cell =
        new Cell(
            point.backend(), point.replicas(), point.flush(), bytes, topology(), settings, false);
    if (!cell.declaresProtocol()) {
      note(cell.backend() + " declares no protocol: it gets no prediction, baseline or claim");
    }
    if (cell.has(Cell.Trait.FIXED_DETECTION)) {
      String key = CommonSettings.FAILURE_DETECTION.key();
      note(cell.backend() + " cannot follow " + key + ": it takes " + cell.settings().get(key));
    }
    Lab.backend(cell.backend())
        .settingsWarnings(config.settingsOf(cell.backend()))
        .forEach(text -> note(cell.backend() + ": " + text));
    int partitions = config.value(WorkloadKeys.PARTITIONS);
    Lab.backend(cell.backend())
        .partitionsWarning(partitions)
        .ifPresent(text -> note(cell.backend() + " with " + partitions + " partitions: " + text));
    if (partitions > 1 && cell.has(Cell.Trait.NO_PLACEMENT)) {
      note(cell.backend() + " has one leader for all partitions");
    }
    if (cell.declaration().zooKeeper()
        && !config.ownsZooKeeper()
        && !settings.containsKey(LabZooKeeper.TICK)) {
      note(
          cell.backend()
              + ".zookeeper.tick is not set: failure detection will differ from the recorded value"
              + " unless the external ZooKeeper's tickTime is 100 ms");
    }
    return cell;
  }

  /** Adds a trial that stores its own finding. */
  public void trial(Cell cell, int fork, Function<Plan.Extra, Task> task) {
    trial(List.of(cell), fork, places -> task.apply(places.get(0)));
  }

  /** Adds a trial that measures several cells together, and stores a finding for each. */
  public void trial(List<Cell> cells, int fork, Function<List<Plan.Extra>, Task> task) {
    List<Plan.Extra> places =
        cells.stream().map(cell -> new Plan.Extra(experiment, cell, fork)).toList();
    if (cells.isEmpty() || !Collections.disjoint(places, places())) {
      throw new IllegalArgumentException("planned twice, or without a cell: " + places);
    }
    extras.put(places, task.apply(places));
  }

  private List<Plan.Extra> places() {
    return extras.keySet().stream().flatMap(List::stream).toList();
  }

  /** Stores the experiment's own parameters as {@code config/<experiment>.json}. */
  public void parameters(String json) {
    files.put(experiment + ".json", json);
  }

  /** Makes the run check for loop devices before it starts. */
  public void needsVolumes() {
    needVolumes.add(experiment);
  }

  /** Sets the decision table's cells for a grid point. Each cell is added at every record size. */
  public void grid(Grid.Point point, List<Cell> cells) {
    grid.put(point, atEverySize(cells));
  }

  /** The decision table's cells so far. */
  public List<Cell> grid() {
    return config.grid().points().stream()
        .flatMap(point -> grid.getOrDefault(point, List.of()).stream())
        .toList();
  }

  /**
   * Plans load tests for the grid. {@code which} receives the grid's final cells and selects the
   * ones to load, or returns empty to load all.
   */
  public void load(int inRounds, Function<List<Cell>, Optional<LoadScope>> which) {
    rounds = inRounds;
    scope = which;
  }

  /** Sets the component of {@link Plan} that describes this experiment's trials. */
  public void trials(Consumer<Plan.Builder> own) {
    own.accept(wanted);
  }

  private PlannedRun finish() {
    LoadScope loaded = scope == null ? null : scope.apply(grid()).orElse(null);
    Plan plan =
        Planner.plan(wanted.loadSpec(loadSpec()).cells(grid()).load(loaded)).withExtras(places());
    if (plan.steps().isEmpty() && extras.isEmpty() && !notes.isEmpty()) {
      throw config.refusal(Experiments.KEY, "nothing to run; " + String.join("; ", notes));
    }
    List<Trial> ordered = inOrder(plan);
    List<Cell> cells =
        Stream.concat(grid().stream(), ordered.stream().flatMap(one -> one.cells().stream()))
            .distinct()
            .toList();
    noteUnswept(ordered);
    List<String> warnings = new ArrayList<>(leftOut(cells));
    warnings.addAll(UnequalSettings.notes(cells));
    notes.addAll(warnings);
    // These have already been printed as notes on the configuration.
    config.deviations().stream()
        .filter(one -> one.key().equals(RunKeys.REPLICAS.key()) && one.origin().isUsers())
        .filter(one -> one.kind() == Deviations.Kind.REDUCED)
        .forEach(one -> warnings.add(one.reason()));
    Plan predicted = plan.withPredictions(Analyses.predictions(plan));
    return new PlannedRun(
        new RunInputs(config, predicted, files, notes, warnings), ordered, needVolumes);
  }

  /**
   * Returns what the user asked for and will not find in the table. What a preset's backend skips
   * was not asked for, and matters only if nothing remains of that backend.
   */
  private List<String> leftOut(List<Cell> cells) {
    List<String> lines = new ArrayList<>(misfits);
    for (String backend : config.grid().backends()) {
      boolean isAbsent =
          !cells.isEmpty() && cells.stream().noneMatch(cell -> cell.backend().equals(backend));
      if (isAbsent) {
        lines.add(backend + " is left out, because it can run no part of this plan");
      }
      if (isAbsent || config.origin(RunKeys.BACKEND).isUsers()) {
        lines.addAll(skipped.getOrDefault(backend, Set.of()));
      }
    }
    return lines;
  }

  /**
   * Tells the user about each experiment that measures a backend at only one min ISR value,
   * although several were listed.
   */
  private void noteUnswept(List<Trial> ordered) {
    for (List<Trial> own : Groups.by(ordered, Trial::experiment)) {
      List<Cell> cells = own.stream().flatMap(one -> one.cells().stream()).toList();
      for (List<Cell> same : Groups.by(cells, Cell::backend)) {
        Cell first = same.get(0);
        if (own.get(0).step() == null
            && !sweep(first.backend()).isEmpty()
            && same.stream().allMatch(cell -> cell.minInSync() == first.minInSync())) {
          note(
              "%s measures %s only at %s=%d; run it again for another value"
                  .formatted(
                      own.get(0).experiment(),
                      first.backend(),
                      Cell.MIN_IN_SYNC,
                      first.minInSync()));
        }
      }
    }
  }

  /**
   * Orders the trials. Early trials without a step come first, then the trials of the steps (early
   * steps first), and then the remaining trials. A trial or step is early if it needs no warm-up.
   */
  private List<Trial> inOrder(Plan plan) {
    List<Trial> early = new ArrayList<>();
    List<Trial> others = new ArrayList<>(Trial.of(plan));
    int position = plan.steps().size();
    for (Map.Entry<List<Plan.Extra>, Task> entry : extras.entrySet()) {
      Plan.Extra first = entry.getKey().get(0);
      List<Cell> cells = entry.getKey().stream().map(Plan.Extra::cell).toList();
      Task task = entry.getValue();
      position++;
      (task.isEarly() ? early : others)
          .add(new Trial(first.experiment(), cells, first.fork(), task, position, null));
    }
    return Stream.concat(early.stream(), others.stream()).toList();
  }

  /** Returns the load spec that defines how cells are warmed up and put under load. */
  public LoadSpec loadSpec() {
    return loadSpec(scope == null ? Duration.ZERO : config.value(RunKeys.DURATION));
  }

  /**
   * Returns the warm-up and load spec for an experiment that runs its own load and measures it for
   * the given time.
   */
  public LoadSpec loadSpec(Duration measured) {
    Workload.Rhythm rhythm =
        SettingType.oneOf(Workload.Rhythm.class).parse(config.value(CellKeys.ARRIVALS));
    Workload workload = new Workload(Workload.Kind.APPEND, rhythm, WorkloadKeys.layout(config));
    return LoadSpec.builder(config.value(RunKeys.RATE_PER_SECOND))
        .warmUp(config.value(RunKeys.WARMUP))
        .measured(measured)
        .saturation(config.value(CellKeys.SATURATION))
        .resumeMax(config.value(RunKeys.RESUME_MAX))
        .lossRecords(config.value(CellKeys.LOSS_RECORDS))
        .linkDelay(CellKeys.linkDelay(config).orElse(null))
        .warmUpMax(
            config.value(RunKeys.WARMUP_MAX).isZero() ? null : config.value(RunKeys.WARMUP_MAX))
        .workload(workload.equals(Workload.APPENDS) ? null : workload)
        .rounds(rounds)
        .build();
  }
}
