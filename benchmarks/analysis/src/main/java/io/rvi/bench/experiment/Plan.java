package io.rvi.bench.experiment;

import io.rvi.bench.analysis.internal.Predictions;
import io.rvi.bench.analysis.internal.Repetitions;
import io.rvi.bench.analysis.internal.engine.Planner;
import io.rvi.bench.analysis.internal.engine.RunConditions;
import io.rvi.bench.analysis.internal.engine.StepOrder;
import io.rvi.bench.load.Calibration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run before it is run: what is measured, in which order, and what is expected. Plain data that
 * serialises to JSON; stored before the first cell starts.
 *
 * @param name the preset or experiment
 * @param seed of the order of steps and of every choice in them
 * @param repetitions fresh clusters per cell, 1 or more
 * @param shape how each cell is measured
 * @param outages outages to measure; null for none
 * @param durability what power losses and unsafe settings take; null for none
 * @param slow what slow followers and a cut link do; null for none
 * @param rate rates to offer one after the other; null for none
 * @param load which cells have a part under load, and how often; null for all, as often as {@code
 *     repetitions}
 * @param steps what to do, in order: floors stand around the cells that they belong to
 * @param predictions what theory expects
 * @param differences in which settings the backends differ though none need, each with its values,
 *     as was allowed; empty for an equal pair
 * @param rules the version of the rules that derive marks and verdicts, from 1 to {@link #RULES}
 * @param extras trials that follow the steps and keep their findings in files of their own
 */
public record Plan(
    String name,
    long seed,
    int repetitions,
    Shape shape,
    List<Cell> cells,
    @Nullable OutagePlan outages,
    @Nullable DurabilityPlan durability,
    @Nullable SlowPlan slow,
    @Nullable RatePlan rate,
    @Nullable LoadScope load,
    List<Step> steps,
    List<Prediction> predictions,
    List<String> differences,
    int rules,
    List<Extra> extras) {
  /**
   * The rules of new runs. Version 1 marks whole cells; version 2 marks individual figures; version
   * 3 judges claims per backend; version 4 judges direction and size separately; version 5 counts
   * machines, records at risk and detection overhead, and lets flush classes share JVMs; version 6
   * measures failures first, bases counts on evidence and checks every load; version 7 measures
   * loads in slices, on clusters that are alive together; version 8 runs the flush classes of a
   * load in the same JVMs, and crashes each of them; version 9 sweeps rates in those JVMs too, and
   * times high rates in groups; version 10 lets a preview in one JVM share its warm-ups and crash
   * clusters; version 11 claims less from small samples, and injects a deployment's failures into
   * clusters of their own; version 12 places a deployment in three zones at any replica count. A
   * bundle is always derived under the rules it was recorded with.
   */
  public static final int RULES = 12;

  /** One trial of an experiment that has no {@link Step} type of its own. */
  public record Extra(String experiment, Cell cell, int fork) {}

  public Plan {
    cells = List.copyOf(cells);
    steps = List.copyOf(steps);
    predictions = List.copyOf(predictions);
    differences = List.copyOf(differences);
    extras = List.copyOf(extras);
    if (rules < 1 || rules > RULES) {
      throw new IllegalArgumentException(
          "rules version "
              + rules
              + " is not between 1 and "
              + RULES
              + "; use the rvi release that wrote this plan");
    }
  }

  /** A plan under the current rules. */
  public Plan(
      String name,
      long seed,
      int repetitions,
      Shape shape,
      List<Cell> cells,
      @Nullable OutagePlan outages,
      @Nullable DurabilityPlan durability,
      @Nullable SlowPlan slow,
      @Nullable RatePlan rate,
      @Nullable LoadScope load,
      List<Step> steps,
      List<Prediction> predictions,
      List<String> differences) {
    this(
        name,
        seed,
        repetitions,
        shape,
        cells,
        outages,
        durability,
        slow,
        rate,
        load,
        steps,
        predictions,
        differences,
        RULES,
        List.of());
  }

  /**
   * Plans a run. Cells of equal replica count, flush class and record size form a group, measured
   * together with their floors; groups, and the cells of a group, come in an order drawn from the
   * seed.
   *
   * @param outages outages to measure after the cells; null for none
   */
  public static Plan of(
      String name,
      long seed,
      int repetitions,
      Shape shape,
      List<Cell> cells,
      @Nullable OutagePlan outages) {
    return Planner.plan(
        name, seed, repetitions, shape, cells, new Trials(outages, null, null, null));
  }

  /**
   * Trials that come after the cells, each kind null for none.
   *
   * @param durability durability trials, which come last
   * @param slow levels of slowness
   * @param rate rates offered one after the other
   * @param load which cells have a part under load; null for all
   */
  public record Trials(
      @Nullable OutagePlan outages,
      @Nullable DurabilityPlan durability,
      @Nullable SlowPlan slow,
      @Nullable RatePlan rate,
      @Nullable LoadScope load) {
    /** Trials after cells that are all loaded. */
    public Trials(
        @Nullable OutagePlan outages,
        @Nullable DurabilityPlan durability,
        @Nullable SlowPlan slow,
        @Nullable RatePlan rate) {
      this(outages, durability, slow, rate, null);
    }
  }

  /** Plans a run with all that a run can have. */
  public static Plan ofAll(
      String name, long seed, int repetitions, Shape shape, List<Cell> cells, Trials trials) {
    return Planner.plan(name, seed, repetitions, shape, cells, trials);
  }

  /** What all figures of the run are measured under, each a phrase. */
  public List<String> circumstances() {
    return RunConditions.of(this);
  }

  /** The same plan, with what theory expects of each cell's latency on this machine. */
  public Plan withCalibration(Calibration found) {
    List<Prediction> all = new ArrayList<>(predictions);
    Repetitions repeated = Repetitions.of(this);
    cells.stream()
        .filter(repeated::loads)
        .forEach(cell -> all.addAll(Predictions.latency(cell, shape, found)));
    return with(steps, all, differences, rules, extras);
  }

  /** The same plan with what was expected of it when it was written: it depends on the machine. */
  public Plan withPredictions(List<Prediction> written) {
    return with(steps, written, differences, rules, extras);
  }

  /**
   * The same plan of a pair that is not equal.
   *
   * @param allowed each difference with its values
   */
  public Plan withDifferences(List<String> allowed) {
    return with(steps, predictions, allowed, rules, extras);
  }

  /** This plan under the rules it was recorded with. */
  public Plan withRules(int version) {
    Plan recorded = with(steps, predictions, differences, version, extras);
    return with(StepOrder.of(recorded), predictions, differences, version, extras);
  }

  /** Whether its rules attach marks to individual figures. */
  public boolean marksFigures() {
    return rules >= 2;
  }

  /** This plan with the trials that follow its steps. */
  public Plan withExtras(List<Extra> trials) {
    return with(steps, predictions, differences, rules, trials);
  }

  private Plan with(
      List<Step> order,
      List<Prediction> expected,
      List<String> allowed,
      int version,
      List<Extra> trials) {
    return new Plan(
        name,
        seed,
        repetitions,
        shape,
        cells,
        outages,
        durability,
        slow,
        rate,
        load,
        order,
        expected,
        allowed,
        version,
        trials);
  }
}
