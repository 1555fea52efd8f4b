package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.LogClient;
import io.rvi.bench.internal.trial.Topics;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests starting new nodes in the JVMs of the previous nodes. */
@Tag("slow")
final class NodeRenewalTest {
  private static final Map<String, String> PATIENT = Map.of("failureDetection", "3s");

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldStartEmptyNodesWithTheNewSettingsInTheSameProcesses(String backend) throws Exception {
    ClusterSpec spec = ClusterSpec.of(backend, 2, Topology.PROCESSES).withSettings(PATIENT);
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(spec.startingOften())) {
      List<OptionalLong> pids = cluster.nodes().stream().map(cluster::pid).toList();
      assertThat(firstOffset(cluster)).isZero();

      NodeRenewal.run(cluster, Map.of("failureDetection", "3s", "flush", "group"));

      assertThat(firstOffset(cluster)).isZero();
      assertThat(cluster.nodes().stream().map(cluster::pid)).isEqualTo(pids);

      // Only a node checks these settings against each other, so a failure proves that they reached
      // the node.
      Map<String, String> contradictory =
          backend.equals("isr")
              ? Map.of("replicationWindow", "2", "replica.fetch.in.flight", "3")
              : Map.of("flush", "each", "raft.server.log.force.sync.num", "2");
      assertThatThrownBy(() -> NodeRenewal.run(cluster, contradictory))
          .isInstanceOf(StartException.class)
          .hasMessageContaining(backend.equals("isr") ? "replica.fetch.in.flight" : "flush=each");
    }
  }

  private static long firstOffset(Cluster cluster) throws Exception {
    LogClient client = cluster.connect("client", Map.of());
    Topics.create(client, "topic", 2);
    return client.open("topic", 0).append(new byte[1]).get().offset();
  }
}
