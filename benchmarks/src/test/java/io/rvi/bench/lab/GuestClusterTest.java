package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.trial.Topics;
import io.rvi.spi.NodeStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs two clusters in the same set of JVMs. */
@Tag("slow")
@Tag("thorough")
final class GuestClusterTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldKeepSeparateLogsAndSettingsInTheSameProcesses(String backend) throws Exception {
    ClusterSpec spec =
        ClusterSpec.of(backend, 1, Topology.PROCESSES)
            .withSettings(Map.of("failureDetection", "3s"))
            .startingOften();
    NodeId node = new NodeId(1);
    try (Lab lab = Lab.open(directory);
        Cluster host = lab.start(spec);
        Cluster guest =
            lab.startBeside(
                host, spec.withSettings(Map.of("failureDetection", "3s", "flush", "group")))) {
      assertThat(guest.pid(node)).isPresent().isEqualTo(host.pid(node));
      assertThat(PauseLog.of(guest, node)).exists();
      assertThat(List.of(firstOffset(host), firstOffset(guest))).containsOnly(0L);
      assertThat(guest.status(node).state()).isEqualTo(NodeStatus.State.RUNNING);
      assertThatIllegalArgumentException()
          .isThrownBy(() -> lab.startBeside(host, ClusterSpec.of(backend, 2, Topology.PROCESSES)));

      guest.kill(node);

      assertThat(host.status(node).state()).isEqualTo(NodeStatus.State.FAILED);
    }
  }

  private static long firstOffset(Cluster cluster) throws Exception {
    LogClient client = cluster.connect("client", Map.of("request.deadline", "60s"));
    Topics.create(client, "topic", 1);
    return client.open("topic", 0).append(new byte[1]).get().offset();
  }
}
