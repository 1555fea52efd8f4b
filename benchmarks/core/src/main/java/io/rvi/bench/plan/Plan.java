package io.rvi.bench.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.rvi.bench.load.Calibration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a run will measure, in which order, and what theory predicts. It is stored as JSON before
 * the first cell starts.
 *
 * @param name the preset or experiment
 * @param seed decides the order of the steps and all random choices in them
 * @param repetitions fresh clusters per cell, 1 or more
 * @param loadSpec how each cell is measured
 * @param outages outages to measure; null for none
 * @param durability trials of power losses and unsafe settings; null for none
 * @param slow trials of slow followers and a cut link; null for none
 * @param rate the rate sweep; null for none
 * @param load which cells get a load test, and how often; null for all, {@code repetitions} times
 * @param steps in order, with baselines before and after their cells
 * @param differences the avoidable differences between the backends' settings that the user
 *     allowed, with their values
 * @param rules the version of the rules that derive marks (warnings) and verdicts, from 1 to {@link
 *     #RULES}
 * @param extras trials that follow the steps and keep their findings in files of their own
 */
public record Plan(
    String name,
    long seed,
    int repetitions,
    @JsonProperty("shape") LoadSpec loadSpec,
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
   * The rules version of new runs. {@code Rules} and benchmarks/core/README.md list what each
   * version changed. A bundle's results are always derived under the rules version that it was
   * recorded with.
   */
  public static final int RULES = 21;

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

  /** Starts a plan under the current rules, with one repetition and nothing to measure. */
  public static Builder builder(String name) {
    return new Builder(name);
  }

  /** Starts a changed copy of this plan. */
  public Builder toBuilder() {
    return builder(name)
        .seed(seed)
        .repetitions(repetitions)
        .loadSpec(loadSpec)
        .cells(cells)
        .outages(outages)
        .durability(durability)
        .slow(slow)
        .rate(rate)
        .load(load)
        .steps(steps)
        .predictions(predictions)
        .differences(differences)
        .rules(rules)
        .extras(extras);
  }

  /**
   * Returns this plan with predictions of each cell's latency, based on this machine's calibration.
   */
  public Plan withCalibration(Calibration found) {
    List<Prediction> all = new ArrayList<>(predictions);
    Repetitions repeated = Repetitions.of(this);
    cells.stream()
        .filter(repeated::loads)
        .forEach(cell -> all.addAll(Predictions.latency(cell, loadSpec, found)));
    return withPredictions(all);
  }

  /**
   * Returns a copy of this plan with predictions that were read from storage. Predictions depend on
   * the machine that ran the plan.
   */
  public Plan withPredictions(List<Prediction> written) {
    return toBuilder().predictions(written).build();
  }

  /**
   * Returns a copy of this plan with the differences between the backends that the user allowed.
   * Each entry includes the differing values.
   */
  public Plan withDifferences(List<String> allowed) {
    return toBuilder().differences(allowed).build();
  }

  /** Returns a copy of this plan with the given extra trials, which run after its steps. */
  public Plan withExtras(List<Extra> trials) {
    return toBuilder().extras(trials).build();
  }

  /** Sets the components of a plan by name. */
  public static final class Builder {
    private final String name;
    private long seed = 1;
    private int repetitions = 1;
    private LoadSpec loadSpec = LoadSpec.builder(1).build();
    private List<Cell> cells = List.of();
    private @Nullable OutagePlan outages;
    private @Nullable DurabilityPlan durability;
    private @Nullable SlowPlan slow;
    private @Nullable RatePlan rate;
    private @Nullable LoadScope load;
    private List<Step> steps = List.of();
    private List<Prediction> predictions = List.of();
    private List<String> differences = List.of();
    private int rules = RULES;
    private List<Extra> extras = List.of();

    private Builder(String name) {
      this.name = name;
    }

    public Builder seed(long value) {
      seed = value;
      return this;
    }

    public Builder repetitions(int value) {
      repetitions = value;
      return this;
    }

    public Builder loadSpec(LoadSpec value) {
      loadSpec = value;
      return this;
    }

    public Builder cells(List<Cell> value) {
      cells = value;
      return this;
    }

    public Builder outages(@Nullable OutagePlan value) {
      outages = value;
      return this;
    }

    public Builder durability(@Nullable DurabilityPlan value) {
      durability = value;
      return this;
    }

    public Builder slow(@Nullable SlowPlan value) {
      slow = value;
      return this;
    }

    public Builder rate(@Nullable RatePlan value) {
      rate = value;
      return this;
    }

    public Builder load(@Nullable LoadScope value) {
      load = value;
      return this;
    }

    public Builder steps(List<Step> value) {
      steps = value;
      return this;
    }

    public Builder predictions(List<Prediction> value) {
      predictions = value;
      return this;
    }

    public Builder differences(List<String> value) {
      differences = value;
      return this;
    }

    public Builder rules(int value) {
      rules = value;
      return this;
    }

    public Builder extras(List<Extra> value) {
      extras = value;
      return this;
    }

    /** Returns the plan as it stands. The planner adds the steps and predictions of a new one. */
    public Plan build() {
      return new Plan(
          name,
          seed,
          repetitions,
          loadSpec,
          cells,
          outages,
          durability,
          slow,
          rate,
          load,
          steps,
          predictions,
          differences,
          rules,
          extras);
    }
  }
}
