package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the garbage collection that runs before a load. {@code LatencyRunTest} covers nodes that
 * run in separate processes.
 */
final class HeapsTest {
  @Test
  void shouldCollectTheHeapThatEmbeddedNodesShare(@TempDir Path directory) throws Exception {
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(ClusterSpec.of("memory", 1, Topology.EMBEDDED))) {
      WeakReference<Object> garbage = new WeakReference<>(new Object());

      Heaps.collect(cluster);

      assertThat(garbage.refersTo(null)).isTrue();
    }
  }
}
