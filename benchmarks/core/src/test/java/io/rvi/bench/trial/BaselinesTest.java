package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.lab.Testbed;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BaselineSpecs;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.SlowLevel;
import io.rvi.bench.plan.SlowPlan;
import io.rvi.bench.plan.Step;
import io.rvi.bench.plan.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the baselines. The only timings that are asserted are injected delays, because no machine
 * can be faster than those.
 */
@Tag("slow")
final class BaselinesTest {
  private static final Cell ISR =
      new Cell("isr", 3, Flush.NONE, 100, Topology.PROCESSES, Map.of(), false);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final List<SlowLevel> LEVELS =
      List.of(
          new SlowLevel(SlowLevel.Kind.DELAY, 100, 1),
          new SlowLevel(SlowLevel.Kind.LINK_CUT, 1_000, 1),
          new SlowLevel(SlowLevel.Kind.PAUSES, 300, 1));

  @TempDir private Path base;

  @Test
  void shouldTakeEnoughSamplesForAMedianOverDelayedLinks() throws Exception {
    LoadSpec loadSpec =
        LoadSpec.builder(30)
            .warmUp(MINUTE)
            .measured(MINUTE)
            .resumeMax(MINUTE)
            .linkDelay("100ms")
            .workload(new Workload(Workload.Kind.APPEND, Workload.Rhythm.POISSON))
            .build();

    BaselineFinding found =
        new Baselines(Testbed.LOCAL, base)
            .measure(new Step.BaselineStep(BaselineSpecs.under(ISR), 0), loadSpec, 1);

    assertThat(found.failure()).isNull();
    assertThat(found.baseline()).isEqualTo("floor-n3-a2-none-100-delayed");
    assertThat(found.pacedOperations()).isEqualTo(50);
    assertThat(found.pacedP50Ns()).isGreaterThanOrEqualTo(200_000_000);
  }

  @Test
  void shouldMeasureEachLevelExceptACutLinkAndLeaveNothingBehind() throws Exception {
    List<BaselineFinding> found = slow(base);

    assertThat(found)
        .allSatisfy(level -> assertThat(level.pacedOperations()).isEqualTo(100))
        .extracting(BaselineFinding::baseline)
        .containsExactly("floor-n3-a2-none-100-delay-100ms", "floor-n3-a2-none-100-pauses-300ms");
    assertThat(found.get(0).pacedP50Ns()).isGreaterThanOrEqualTo(200_000_000);
    assertThat(base).isEmptyDirectory();
    assertThat(ProcessHandle.current().descendants()).noneMatch(ProcessHandle::isAlive);
  }

  @Test
  void shouldRecordAFailureForEachLevel() throws Exception {
    assertThat(slow(base.resolve("absent")))
        .hasSize(2)
        .allSatisfy(level -> assertThat(level.failure()).contains("absent"));
  }

  private static List<BaselineFinding> slow(Path directory) throws InterruptedException {
    SlowPlan plan = new SlowPlan(List.of(ISR), LEVELS, Duration.ofSeconds(1), 1, 100);
    return new Baselines(Testbed.LOCAL, directory)
        .measure(new Step.SlowStep(ISR, 0, LEVELS), plan, 1);
  }
}
