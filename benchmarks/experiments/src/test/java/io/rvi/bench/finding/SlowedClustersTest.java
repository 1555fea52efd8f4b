package io.rvi.bench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that latency comparisons of real clusters give the correct verdicts. */
final class SlowedClustersTest {
  private static final long DELAY_US = 500;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  @Tag("nightly")
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void shouldTellASlowedBackendFromAnEqualOne(String backend) throws Exception {
    SlowedClusters.Result result = SlowedClusters.run(backend, DELAY_US, 40, 20, 1, directory);

    assertThat(result.holds()).as("%s", result).isTrue();
  }
}
