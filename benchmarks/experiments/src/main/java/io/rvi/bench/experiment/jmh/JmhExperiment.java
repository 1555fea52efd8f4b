package io.rvi.bench.experiment.jmh;

import io.rvi.bench.run.Experiment;
import io.rvi.bench.run.PlanDraft;
import io.rvi.spi.Setting;
import java.util.List;

/**
 * The experiment that the bundles of {@code rvi jmh} name. JMH runs the trials, so it plans none.
 */
public final class JmhExperiment extends JmhAnalysis implements Experiment {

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
