package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node that cannot start reports the cause and leaves nothing behind. */
@Tag("slow")
final class NodeStartTest {
  private static final NodeId ONE = new NodeId(1);

  @TempDir private Path root;

  @Test
  void shouldNameAPortInUseAndLeaveTheDirectoryFree() throws Exception {
    Endpoint endpoint;
    try (ServerSocket taken = new ServerSocket()) {
      // given
      taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      endpoint = new Endpoint("127.0.0.1", taken.getLocalPort());

      // when, then
      assertThatExceptionOfType(StartException.class)
          .isThrownBy(() -> start("c", ONE, endpoint, "n1"))
          .matches(e -> e.kind() == StartException.Kind.MACHINE)
          .withMessageContaining(endpoint.toString())
          .withMessageNotContaining("\n");
    }

    // and once the port is free the same node starts
    LogNode node = start("c", ONE, endpoint, "n1");
    assertThat(node.status().state()).isEqualTo(NodeStatus.State.RUNNING);
    node.close();
    node.close();
    assertThat(node.status().state()).isEqualTo(NodeStatus.State.STOPPED);
  }

  @Test
  void shouldRefuseADirectoryThatAnotherNodeUses() throws Exception {
    // given
    LogNode node = start("c", ONE, FreePorts.next(), "n1");

    // when, then
    try {
      Endpoint other = FreePorts.next();
      assertThatExceptionOfType(StartException.class)
          .isThrownBy(() -> start("c", ONE, other, "n1"))
          .withMessageContaining(root.resolve("n1").toString())
          .withMessageContaining("in use");
    } finally {
      node.halt();
    }
  }

  @Test
  void shouldRefuseTheDirectoryOfAnotherNodeOrClusterAndChangeNothing() throws Exception {
    // given
    start("c", ONE, FreePorts.next(), "n1").close();
    List<Path> before = tree();

    // when, then
    Endpoint endpoint = FreePorts.next();
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> start("c", new NodeId(2), endpoint, "n1"))
        .withMessageContaining("n1");
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> start("other", ONE, endpoint, "n1"))
        .withMessageContaining("other");
    assertThat(tree()).isEqualTo(before);
  }

  /**
   * A node must refuse a changed set of cluster nodes, because partition placement depends on that
   * set. With a different set, a node could delete the only copy of a partition.
   */
  @Test
  void shouldRefuseOtherNodesThanTheClusterBeganWith() throws Exception {
    // given
    start("c", ONE, FreePorts.next(), "n1").close();
    List<Path> before = tree();

    // when, then
    Endpoint endpoint = FreePorts.next();
    Map<NodeId, Endpoint> more = Map.of(ONE, endpoint, new NodeId(2), FreePorts.next());
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> start("c", ONE, more, "n1"))
        .matches(e -> e.kind() == StartException.Kind.CONFIGURATION)
        .withMessageContaining("has the nodes n1, not n1 n2")
        .withMessageNotContaining("\n");
    assertThat(tree()).isEqualTo(before);
  }

  @Test
  void shouldRefuseTheDirectoryOfAnotherBackendInOneLine() throws Exception {
    // given
    String identity = "rvi-identity 1\nstorage 8f14e45f\nnode 1\n";
    Files.createDirectories(root.resolve("n1"));
    Files.writeString(root.resolve("n1").resolve("identity"), identity);

    // when, then
    Endpoint endpoint = FreePorts.next();
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> start("c", ONE, endpoint, "n1"))
        .withMessageContaining("another backend")
        .withMessageNotContaining("\n");
    assertThat(root.resolve("n1").resolve("identity")).hasContent(identity);
  }

  @Test
  void shouldRefuseADirectoryThatHoldsSomethingElse() throws Exception {
    // given
    Files.createDirectories(root.resolve("n1"));
    Files.writeString(root.resolve("n1").resolve("precious"), "x");

    // when, then
    Endpoint endpoint = FreePorts.next();
    assertThatExceptionOfType(StartException.class)
        .isThrownBy(() -> start("c", ONE, endpoint, "n1"))
        .withMessageContaining("precious");
    assertThat(root.resolve("n1").resolve("precious")).hasContent("x");
  }

  private List<Path> tree() throws IOException {
    try (var files = Files.walk(root)) {
      return files.sorted().toList();
    }
  }

  private LogNode start(String cluster, NodeId id, Endpoint endpoint, String dir)
      throws StartException {
    return start(cluster, id, Map.of(id, endpoint), dir);
  }

  private LogNode start(String cluster, NodeId id, Map<NodeId, Endpoint> nodes, String dir)
      throws StartException {
    return new RaftBackend()
        .startNode(
            new NodeSpec(
                cluster,
                id,
                Objects.requireNonNull(nodes.get(id)),
                nodes,
                root.resolve(dir),
                Map.of(),
                Settings.defaults()));
  }
}
