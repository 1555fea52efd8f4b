package io.rvi.bench.internal.experiments.jmh;

import io.rvi.bench.internal.analysis.ExperimentAnalysis;
import io.rvi.bench.internal.engine.Experiment;
import io.rvi.bench.internal.engine.PlanDraft;
import io.rvi.spi.Setting;
import java.util.List;

/**
 * Judges and reports the bundles of {@code rvi jmh}. JMH runs the trials, so this experiment plans
 * none.
 */
public final class JmhExperiment implements Experiment {

  @Override
  public ExperimentAnalysis analysis() {
    return new JmhAnalysis();
  }

  @Override
  public String summary() {
    return "JMH benchmarks";
  }

  @Override
  public boolean isSelectable() {
    return false;
  }

  @Override
  public List<Setting<?>> keys() {
    return List.of();
  }

  @Override
  public void plan(PlanDraft draft) {
    // There is nothing to plan, because no configuration selects this experiment.
  }
}
