package io.rvi.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.OutageFinding;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one iteration of the benchmark in the same way as JMH does. */
@Tag("slow")
final class FailoverTest {
  @TempDir private Path directory;

  @Test
  void shouldKillALeaderAtARandomPhaseAndRemoveItsHistory() throws Exception {
    ClusterParams params = new ClusterParams();
    params.backend = "memory";
    params.replicas = 3;
    params.recordBytes = 128;
    params.flush = "none";
    params.topology = "embedded";
    params.settings = "failureDetection=100ms";
    params.dataDir = directory.toString();
    Failover benchmark = new Failover();
    benchmark.ratePerSecond = 100;
    benchmark.resumeMaxMs = 30_000;

    benchmark.start(params);
    try {
      OutageFinding.Setup setup = Objects.requireNonNull(benchmark.event().setup());

      assertThat(setup.phaseNs()).isPositive();
      assertThat(setup.timerMs()).isEqualTo(100);
    } finally {
      benchmark.stop();
    }
    assertThat(directory).isDirectoryNotContaining("glob:**.history");
  }
}
