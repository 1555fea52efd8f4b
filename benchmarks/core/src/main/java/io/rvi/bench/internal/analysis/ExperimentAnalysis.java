package io.rvi.bench.internal.analysis;

import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Prediction;
import io.rvi.bench.experiment.Step;
import io.rvi.bench.internal.documents.ExperimentReport;
import io.rvi.bench.internal.figures.RunData;
import io.rvi.bench.internal.judgements.RunVerdict;
import java.util.List;
import java.util.Optional;

/**
 * The part of an experiment that needs no cluster: the order of its steps, what theory expects, and
 * what its stored data mean. Implementations are stateless, and a {@link Registration} returns
 * each.
 *
 * <p>Every method is called for every run, and returns nothing if the experiment was not part of
 * it.
 */
public interface ExperimentAnalysis {
  /** The experiment's name in key {@code experiment} and in a stored plan. */
  String name();

  /** What a design review takes from it, if anything. */
  default Optional<Subject> subject() {
    return Optional.empty();
  }

  /** Whether its load follows {@code WorkloadKeys}; if not, the plan says so when they are set. */
  default boolean usesWorkloadKeys() {
    return false;
  }

  /** What theory expects; the plan holds only backends that declare a protocol. */
  default List<Prediction> predictions(Plan plan) {
    return List.of();
  }

  /** Its steps in order, if it has its own field in {@link Plan}. */
  default List<Step> steps(Plan plan, StepOrder order) {
    return List.of();
  }

  /** Records what limits the run's validity or decides its exit code. */
  default void judge(RunData run, RunVerdict verdict) {}

  /** Its figures, tables, charts and raw checks. */
  ExperimentReport report();

  /** Whether a step is its own and needs no warm-up, so that it runs before the loads. */
  default boolean isEarly(Plan plan, Step step) {
    return false;
  }
}
