package io.rvi.bench.analysis;

import io.rvi.bench.figure.Basis;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.figure.FigureContext.PowerLoss;
import io.rvi.bench.figure.FigureContext.Role;
import io.rvi.bench.figure.Sample;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Loads;
import io.rvi.bench.plan.Workload;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Describes how an experiment measured some figures of one cell. It is a mutable builder, so create
 * a new one for each use.
 */
public final class Measurement {
  final String experiment;
  final String cellName;
  final Sample.Unit unit;
  final List<String> cells = new ArrayList<>();
  final Set<Basis.Trait> traits = EnumSet.noneOf(Basis.Trait.class);
  final Set<Condition> conditions = EnumSet.noneOf(Condition.class);
  final List<String> phrases = new ArrayList<>();
  final List<String> caveats = new ArrayList<>();
  Function<RunData, String> load = run -> "";
  String part = "";
  Role role = Role.CLUSTER;
  List<String> against = List.of();
  String total = "";
  String served = "";
  String level = "";
  @Nullable PowerLoss powerLoss;

  /**
   * The number of trials or repetitions that were run. A figure that is a total covers all of them.
   */
  final long made;

  /** The number of clusters that the observations shared; null if each had its own cluster. */
  @Nullable Long clusters;

  /** The number of operations that the percentile is pooled over; 0 if it is not pooled. */
  long pooled;

  /** See {@link #storedWithout}. */
  List<Mark> unstoredMarks = List.of();

  /**
   * Whether the description of a figure's sample states how many trials contributed to the figure,
   * out of all that were run.
   */
  boolean showsShare;

  /** What the figures count, in words; null if their unit already says it. */
  @Nullable String counted;

  /** The variant of the cell that was measured; null if it was the plan's cell of that name. */
  @Nullable Cell cell;

  /** The existing cluster that was measured, in words; empty if rvi started the cluster. */
  String existing = "";

  /** Conditions of the run that apply to only some of its measurements. */
  public enum Condition {
    /**
     * The numbers of partitions, producers and consumers, and whether the warm-up had a fixed
     * length.
     */
    WORKLOAD,
    LINK_DELAY,
    FAILURE_DETECTION,
    /** On remote hosts, each host represented a zone. */
    ZONES,
    /**
     * A load of a cell in the grid ({@code Plan.cells}). The plan may have run this load with the
     * nodes inside the client's JVM.
     */
    GRID_LOAD,
    /** A crash trial of the grid, which may halt nodes in the client's JVM. */
    GRID_CRASH,
    /** No fault was injected into the separate ZooKeeper or controllers. */
    SERVICE_KEPT_RUNNING
  }

  private Measurement(String experiment, String cell, Sample.Unit unit, long made) {
    this.experiment = experiment;
    this.cellName = cell;
    this.unit = unit;
    this.made = made;
    cells.add(cell);
  }

  /** Creates a measurement of the plan's steady load, with each repetition on a fresh cluster. */
  public static Measurement ofLoads(String experiment, String cell, long repetitions) {
    return new Measurement(experiment, cell, Sample.Unit.REPETITION, repetitions)
        .atPlannedRate()
        .with(Basis.Trait.UNDER_LOAD, Basis.Trait.SPEED)
        .under(Condition.WORKLOAD, Condition.LINK_DELAY);
  }

  /**
   * Creates a measurement of trials. Each trial ran on a fresh cluster unless {@link #onClusters}
   * says otherwise.
   */
  public static Measurement ofTrials(String experiment, String cell, long trials) {
    return new Measurement(experiment, cell, Sample.Unit.TRIAL, trials);
  }

  /** Creates a measurement of so many observations of any kind. */
  public static Measurement of(Sample.Unit unit, String experiment, String cell, long made) {
    return new Measurement(experiment, cell, unit, made);
  }

  /** Records that the trials shared this many clusters. */
  public Measurement onClusters(long count) {
    clusters = count;
    return this;
  }

  /**
   * Records that the measurement ran on one existing cluster. rvi did not start that cluster, and
   * the plan has no cell for it.
   */
  public Measurement onExistingCluster(String words) {
    existing = words;
    return onClusters(1);
  }

  /**
   * Makes a figure that is based on only some of the trials state how many trials it is based on.
   */
  public Measurement showingShare() {
    showsShare = true;
    return this;
  }

  /**
   * Records that the figure is a percentile pooled over this many operations of all repetitions; 0
   * means that it is not pooled.
   */
  public Measurement pooledOver(long operations) {
    pooled = operations;
    return this;
  }

  /**
   * Records the marks that the figure has today, but that the rules of its run did not store. They
   * are shown, whereas {@code verify} expects the bundle to lack them.
   */
  public Measurement storedWithout(List<Mark> marks) {
    unstoredMarks = marks;
    return this;
  }

  /**
   * Records that this is a baseline. It ran on bare sockets, so the cell's problems do not apply to
   * it.
   */
  public Measurement asBaseline() {
    cells.clear();
    return as(Role.BASELINE).onClusters(0);
  }

  /** Records that the figures are relative to the cell's baseline. */
  public Measurement againstBaseline() {
    return as(Role.AGAINST_BASELINE);
  }

  /** Sets which part the baseline has in the figures. The cell's problems still apply to them. */
  public Measurement as(Role taken) {
    role = taken;
    return this;
  }

  /** Records that the figure is a count out of another metric of the same cell. */
  public Measurement outOf(String metric) {
    total = metric;
    return this;
  }

  /** Names the metric of the same cell that counts the trials after which the log served again. */
  public Measurement servedIn(String metric) {
    served = metric;
    return this;
  }

  /** Describes the delay or slowdown, in an experiment that has several. */
  public Measurement atLevel(String words) {
    level = words;
    return this;
  }

  /** Records that the trials simulated a power loss. */
  public Measurement after(PowerLoss simulated) {
    powerLoss = simulated;
    return this;
  }

  /** Sets what the figures count. Citations show this text instead of the unit. */
  public Measurement counting(String things) {
    counted = things;
    return this;
  }

  /** Sets the description of the load. */
  public Measurement load(Function<RunData, String> words) {
    load = words;
    return this;
  }

  /** Records that the load was an open loop at this rate. */
  public Measurement atRate(double perSecond) {
    return load(run -> rate(perSecond));
  }

  /**
   * Records that the load was an open loop at the rate of {@code planned}, which is a part of the
   * plan. Does nothing if {@code planned} is null.
   */
  public <T> Measurement atRate(@Nullable T planned, ToDoubleFunction<T> perSecond) {
    return planned == null ? this : atRate(perSecond.applyAsDouble(planned));
  }

  /** Records that the load had the plan's rate and arrival pattern. */
  public Measurement atPlannedRate() {
    return load(run -> openLoop(run.plan().loadSpec()));
  }

  /** The rate and arrival pattern of a load, in words. */
  public static String openLoop(LoadSpec loadSpec) {
    Workload.Rhythm rhythm = Loads.workload(loadSpec).rhythm();
    return rate(loadSpec.ratePerSecond())
        + (rhythm == Workload.Rhythm.CONSTANT
            ? ""
            : " (" + rhythm.name().toLowerCase(Locale.ROOT) + ")");
  }

  /** Formats a rate, such as {@code 500 appends/s}. */
  public static String rate(double perSecond) {
    return Digits.plain(perSecond) + " appends/s";
  }

  /** Adds traits. {@code SPEED} takes effect only for times, rates and their ratios. */
  public Measurement with(Basis.Trait... more) {
    traits.addAll(List.of(more));
    return this;
  }

  /** Removes a trait. */
  public Measurement without(Basis.Trait trait) {
    traits.remove(trait);
    return this;
  }

  /** Removes conditions. */
  public Measurement without(Condition... fewer) {
    conditions.removeAll(List.of(fewer));
    return this;
  }

  /** Adds conditions. */
  public Measurement under(Condition... more) {
    conditions.addAll(List.of(more));
    return this;
  }

  /** Adds a condition that is specific to the experiment, given as text. */
  public Measurement under(String phrase) {
    phrases.add(phrase);
    return this;
  }

  /** Adds a caveat if it applies. */
  public Measurement caveatIf(boolean applies, String phrase) {
    if (applies) {
      caveats.add(phrase);
    }
    return this;
  }

  /**
   * Sets the event or slowdown level that was measured. The name must be the one that the
   * experiment uses when it records problems.
   */
  public Measurement part(String name) {
    part = name;
    return this;
  }

  /** Records that the figures are relative to another cell, and therefore also depend on it. */
  public Measurement comparing(String other) {
    if (!cells.contains(other)) {
      cells.add(other);
    }
    return against(other);
  }

  /** Records that the figures are relative to a cell whose problems do not apply to them. */
  public Measurement against(String other) {
    against = List.of(other);
    return this;
  }

  /**
   * Records that the measurement ran on a variant of the plan's cell. The variant has the same name
   * as that cell.
   */
  public Measurement on(Cell variant) {
    cell = variant;
    return this;
  }

  /**
   * Describes a statistic whose sample size is the figure's number of forks. With zero forks, the
   * figure does not count as measured.
   */
  public DescribedFigure statistic(CitedFigure figure, String meaning) {
    return new DescribedFigure(figure, meaning, this, figure.forks());
  }

  /** Describes a figure that is a total over all trials or repetitions. */
  public DescribedFigure total(CitedFigure figure, String meaning) {
    return new DescribedFigure(figure, meaning, this, made);
  }

  /** Describes a figure that comes from theory or from a setting, and was not measured. */
  public DescribedFigure theory(CitedFigure figure, String meaning) {
    return new DescribedFigure(figure, meaning, this, 0);
  }
}
