package io.rvi.bench.experiment.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.config.ConfigSources;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.run.PlanDraft;
import io.rvi.bench.run.RunConfigReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which repetitions check whether service returns after disk losses. */
final class LossStepsTest {
  private static Plan plan(String... properties) {
    return PlanDraft.plan(
            new RunConfigReader(Lab.backends())
                .read(new ConfigSources(null, Map.of(), List.of(properties))))
        .plan();
  }

  @Test
  void shouldObserveRecoveryInTheFirstRepetition() {
    Plan plan = plan("preset=quick", "replicas=1,3", "flush=none", "latencyInOneJvm=false");
    LossSteps first = LossSteps.of(plan, 0);

    assertThat(plan.cells().stream().filter(first::replacesDisks).map(cell -> cell.name()))
        .containsExactlyInAnyOrder("isr-n3-none-1024", "raft-n3-none-1024");
    assertThat(plan.cells().stream().filter(first::revives).map(cell -> cell.name()))
        .as("at min ISR 1, the worst case tolerates no loss")
        .containsExactly("raft-n3-none-1024");
    assertThat(LossSteps.of(plan, 1).observesRecovery()).isFalse();
  }

  @Test
  void shouldNotLengthenAPreview() {
    assertThat(LossSteps.of(plan("preset=quick", "latencyInOneJvm=true"), 0).observesRecovery())
        .isFalse();
  }
}
