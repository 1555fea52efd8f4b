package io.rvi.bench.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.trial.Topics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures and prints the resource use of an idle three-process ISR cluster. */
@Tag("clusters")
class IdleClusterTest {
  private static final String TOPIC = "idle";
  private static final int CLIENTS = 1_000;

  /** The time that a newly started JVM needs to compile the code that an idle node runs. */
  private static final Duration SETTLING = Duration.ofSeconds(70);

  private static final Duration MEASURED = Duration.ofSeconds(20);

  @TempDir private Path directory;

  @Test
  void shouldUseLessThanAFiftiethOfACorePerNode() throws Exception {
    // An idle node's code takes minutes to become hot enough for C2, so no settling time would keep
    // that compiler's one-off work out of the measurement.
    ClusterSpec spec =
        ClusterSpec.of("isr", 3, Topology.PROCESSES)
            .withJvm(JvmSpec.DEFAULT.withoutOptimizingCompiler());
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(spec)) {
      Topics.create(cluster.connect("creator", Map.of()), TOPIC, 3);
      Waits.pace(System.nanoTime() + SETTLING.toNanos());

      Map<NodeId, Duration> before = new LinkedHashMap<>();
      for (NodeId node : cluster.nodes()) {
        before.put(node, NodeProcess.of(cluster, node).processorTime());
      }
      Waits.pace(System.nanoTime() + MEASURED.toNanos());

      for (NodeId node : cluster.nodes()) {
        Duration used = NodeProcess.of(cluster, node).processorTime().minus(before.get(node));
        double percent = 100.0 * used.toNanos() / MEASURED.toNanos();
        System.out.printf(Locale.ROOT, "idle node %s: %.2f %% of a core%n", node, percent);
        assertThat(percent).as("percent of a core that idle %s uses", node).isLessThan(2);
      }
    }
  }

  @Test
  void shouldHoldAThousandIdleClientsInLessThan100MiB() throws Exception {
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(ClusterSpec.of("isr", 3, Topology.PROCESSES))) {
      Topics.create(cluster.connect("creator", Map.of()), TOPIC, 3);
      NodeProcess leader = NodeProcess.of(cluster, cluster.leader(TOPIC, 0).orElseThrow());
      long socketsBefore = leader.sockets();
      long before = leader.residentMiB();

      for (int i = 0; i < CLIENTS; i++) {
        LogClient client = cluster.connect("idle-" + i, Map.of());
        client.open(TOPIC, 0).highWatermark(Consistency.COMMITTED).get();
      }

      long connections = leader.sockets() - socketsBefore;
      long more = leader.residentMiB() - before;
      System.out.printf(
          Locale.ROOT, "%d more connections, %d MiB more than %d%n", connections, more, before);
      assertThat(connections).isGreaterThanOrEqualTo(CLIENTS);
      assertThat(more).as("MiB for %s connections", connections).isLessThan(100);
    }
  }
}
