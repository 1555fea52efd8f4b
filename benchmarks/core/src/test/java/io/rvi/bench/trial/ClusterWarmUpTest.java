package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.WarmUpLimits;
import io.rvi.bench.load.WarmUpLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a warm-up concludes from priming. */
final class ClusterWarmUpTest {
  @ParameterizedTest
  @CsvSource({"500000, 150, true", "500000, 201, false", "2000000, 150, false", "0, 1, false"})
  void shouldCallALoadLightOnlyIfPrimingShowedRoomForIt(
      long primedNs, int rate, boolean isLight, @TempDir Path directory) throws Exception {
    WarmUpLoad load = new WarmUpLoad("load", length -> new WarmUpLoad.Sample(1, primedNs));
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(ClusterSpec.of("memory", 1, Topology.EMBEDDED))) {
      ClusterWarmUp warmUp =
          new ClusterWarmUp(cluster, WarmUpLimits.fixed(Duration.ofMillis(20)), List.of());
      assertThat(warmUp.isLight(rate)).isFalse();

      warmUp.prepare(load, load);

      assertThat(warmUp.isLight(rate)).isEqualTo(isLight);
    }
  }
}
