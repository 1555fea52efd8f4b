package io.rvi.bench.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.internal.stored.plan.BaselineSpecs;
import io.rvi.bench.internal.trial.Baselines;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.internal.Testbed;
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
    Shape shape =
        Shape.builder(30)
            .warmUp(MINUTE)
            .measured(MINUTE)
            .resumeMax(MINUTE)
            .linkDelay("100ms")
            .workload(new Workload(Workload.Kind.APPEND, Workload.Rhythm.POISSON))
            .build();

    FloorFinding found =
        new Baselines(Testbed.LOCAL, base)
            .measure(new Step.FloorStep(BaselineSpecs.under(ISR), 0), shape, 1);

    assertThat(found.failure()).isNull();
    assertThat(found.floor()).isEqualTo("floor-n3-a2-none-100-delayed");
    assertThat(found.pacedOperations()).isEqualTo(50);
    assertThat(found.pacedP50Ns()).isGreaterThanOrEqualTo(200_000_000);
  }

  @Test
  void shouldMeasureEachLevelExceptACutLinkAndLeaveNothingBehind() throws Exception {
    List<FloorFinding> found = slow(base);

    assertThat(found)
        .allSatisfy(level -> assertThat(level.pacedOperations()).isEqualTo(100))
        .extracting(FloorFinding::floor)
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

  private static List<FloorFinding> slow(Path directory) throws InterruptedException {
    SlowPlan plan = new SlowPlan(List.of(ISR), LEVELS, Duration.ofSeconds(1), 1, 100);
    return new Baselines(Testbed.LOCAL, directory)
        .measure(new Step.SlowStep(ISR, 0, LEVELS), plan, 1);
  }
}
