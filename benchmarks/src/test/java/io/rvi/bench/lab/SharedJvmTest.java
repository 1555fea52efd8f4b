package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.os.LabException;
import io.rvi.bench.trial.Topics;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs all nodes of two clusters in one server JVM. */
final class SharedJvmTest {
  private static final Map<String, String> PATIENT =
      Map.of("failureDetection", "5s", "request.deadline", "60s");

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldKeepSeparateLogsInOneProcess(String backend) throws Exception {
    checkTwoClusters(backend);
  }

  @Tag("clusters")
  @Tag("reference")
  @Test
  void shouldRunKafkasBrokersInOneProcess() throws Exception {
    checkTwoClusters("kafka");
  }

  @Test
  void shouldRefuseAProgramThatNeedsItsOwnProcess() throws Exception {
    try (Lab lab = Lab.open(directory)) {
      assertThatThrownBy(() -> lab.start(ClusterSpec.of("etcd", 3, Topology.SHARED)))
          .isInstanceOf(StartException.class)
          .hasMessageContaining("use topology processes");
    }
  }

  private void checkTwoClusters(String backend) throws Exception {
    NodeId last = new NodeId(2);
    try (Lab lab = Lab.open(directory.resolve("a lab"));
        Cluster host = lab.start(spec(backend, 1))) {
      ProcessHandle jvm = ProcessHandle.of(host.pid(new NodeId(1)).orElseThrow()).orElseThrow();
      try (Cluster guest = lab.startBeside(host, spec(backend, 2))) {
        assertThat(Stream.of(host, guest).flatMap(one -> one.nodes().stream().map(one::pid)))
            .hasSize(3)
            .allSatisfy(pid -> assertThat(pid).hasValue(jvm.pid()));
        assertThat(jvm.pid()).isNotEqualTo(ProcessHandle.current().pid());
        assertThat(List.of(firstOffset(host), firstOffset(guest))).containsOnly(0L);
        assertThat(PauseLog.of(guest, last)).exists();
        assertThatThrownBy(() -> guest.kill(last)).isInstanceOf(LabException.class);
        assertThatThrownBy(() -> guest.pause(last)).isInstanceOf(LabException.class);
        assertThat(guest.status(last).state()).isEqualTo(NodeStatus.State.RUNNING);
      }
      assertThat(jvm.isAlive()).isFalse();
    }
  }

  private static ClusterSpec spec(String backend, int nodes) {
    return ClusterSpec.of(backend, nodes, Topology.SHARED).withSettings(PATIENT).startingOften();
  }

  private static long firstOffset(Cluster cluster) throws Exception {
    LogClient client = cluster.connect("client", Map.of());
    Topics.create(client, "topic", cluster.nodes().size());
    return client.open("topic", 0).append(new byte[1]).get().offset();
  }
}
