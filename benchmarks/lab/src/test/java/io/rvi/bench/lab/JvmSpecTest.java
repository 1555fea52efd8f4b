package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the compiler and collector flags of the nodes' JVMs. */
final class JvmSpecTest {
  @Test
  void shouldScaleThresholdsOnlyIfAskedAndOnlyWithC2() {
    JvmSpec scaled = JvmSpec.DEFAULT.withThresholdScaling(0.5).withThresholdScaling(0.25);

    assertThat(scaled.flags())
        .containsExactly("-XX:+UseSerialGC", "-XX:CompileThresholdScaling=0.25");
    assertThat(scaled.thresholdScaling()).isEqualTo(0.25);
    assertThat(scaled.withThresholdScaling(1)).isEqualTo(JvmSpec.DEFAULT);
    assertThat(JvmSpec.DEFAULT.thresholdScaling()).isEqualTo(1);
    assertThat(scaled.withoutOptimizingCompiler())
        .isEqualTo(JvmSpec.DEFAULT.withoutOptimizingCompiler());
  }

  @Test
  void shouldReplaceOnlyTheSerialCollectorForShortPauses() {
    JvmSpec chosen = new JvmSpec(512, List.of("-XX:+UseZGC"));

    assertThat(JvmSpec.DEFAULT.withThresholdScaling(0.25).withShortPauses().flags())
        .contains("-XX:+UseG1GC", "-XX:+AlwaysPreTouch", "-XX:CompileThresholdScaling=0.25")
        .doesNotContain("-XX:+UseSerialGC");
    assertThat(chosen.withShortPauses()).isEqualTo(chosen);
  }

  @Test
  void shouldSetTheRegionSizeOnlyWhereTheHeapAllowsAndNeedsIt() {
    assertThat(List.of(64, 128, 512, 8_192, 32_768))
        .filteredOn(
            heapMiB ->
                new JvmSpec(heapMiB, JvmSpec.DEFAULT.flags())
                    .withShortPauses()
                    .flags()
                    .contains("-XX:G1HeapRegionSize=4m"))
        .containsExactly(128, 512, 8_192);
  }
}
