package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.contract.FreePorts;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.link.internal.Dialer;
import io.rvi.raft.link.internal.Transport;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which transport nodes and clients use, and the errors that they report if their transports
 * differ.
 */
@Tag("slow")
final class TransportChoiceTest {
  private static final List<NodeId> NODES = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
  private static final NodeId LAST = NODES.get(2);
  private static final Map<String, String> UNSET = Map.of();
  private static final Map<String, String> GRPC = Map.of("raft.transport", "grpc");
  private static final Map<String, String> TCP = Map.of("raft.transport", "tcp");

  @TempDir private Path root;
  private final Map<NodeId, Endpoint> endpoints =
      NODES.stream().collect(Collectors.toMap(node -> node, node -> FreePorts.next()));
  private final Map<NodeId, LogNode> running = new HashMap<>();
  private final List<LogClient> clients = new ArrayList<>();

  @AfterEach
  void stopAll() {
    clients.forEach(LogClient::close);
    running.values().parallelStream().forEach(LogNode::halt);
  }

  @Test
  void shouldKeepAnEarlierClusterOnGrpcWhileItsNodesAreUpgradedOrWiped() throws Exception {
    restartAll(GRPC);
    assertThat(root.resolve("n1/transport")).as("as an earlier release left it").doesNotExist();
    LogClient earlier = connect(GRPC);
    earlier.createTopic("t", 1, 3).get();
    LogClient upgraded = connect(UNSET);

    long records = 0;
    for (NodeId node : NODES) {
      restart(node, UNSET);
      assertThat(append(earlier)).isEqualTo(records++);
      assertThat(append(upgraded)).isEqualTo(records++);
      awaitOnAll(upgraded, records);
    }
    Objects.requireNonNull(running.remove(LAST)).halt();
    DataDirs.deleteTree(root.resolve(LAST.toString()));
    restart(LAST, UNSET);

    awaitOnAll(upgraded, records);
    assertThatAllUse(Transport.GRPC);
  }

  @Test
  void shouldOpenItsDirectoriesUnderBothTransportsAndRememberTheLast() throws Exception {
    restartAll(UNSET);
    assertThatAllUse(Transport.TCP);
    LogClient client = connect(UNSET);
    client.createTopic("t", 1, 3).get();
    assertThat(append(client)).isZero();

    restartAll(Map.of("raft.grpc.flow.control.window", "2MiB"));
    assertThat(append(client)).isOne();
    restartAll(UNSET);
    assertThatAllUse(Transport.GRPC);

    restartAll(TCP);
    restartAll(UNSET);
    assertThatAllUse(Transport.TCP);
    assertThat(append(client)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNameTheKeyIfANodeOrATcpClientUsesTheOtherTransport(boolean isTcp) throws Exception {
    restartAll(isTcp ? TCP : GRPC);
    LogClient client = connect(UNSET);
    client.createTopic("t", 1, 3).get();
    Map<String, String> other = new HashMap<>(isTcp ? GRPC : TCP);

    restart(LAST, other);
    LogNode onTcp = Objects.requireNonNull(running.get(isTcp ? NODES.get(0) : LAST));
    assertThat(Dialer.detect(endpoints.values())).contains(Transport.GRPC);
    await("advice", () -> onTcp.status().detail().contains("raft.transport=grpc"));
    Objects.requireNonNull(running.remove(LAST)).halt();
    assertThat(append(client)).isZero();

    if (isTcp) {
      assertThat(append(connect(other))).isOne();
    } else {
      other.put("request.deadline", "5s");
      assertThatThrownBy(() -> append(connect(other))).hasMessageContaining("raft.transport=");
    }
  }

  @Test
  void shouldNotFoundAClusterWithNodesOfTheOtherTransport() throws Exception {
    restart(NODES.get(0), TCP);
    restart(NODES.get(1), TCP);
    restart(LAST, GRPC);
    // The gRPC node asks its peers in turn, so the second report shows that it has asked both.
    for (NodeId node : NODES.subList(0, 2)) {
      LogNode onTcp = Objects.requireNonNull(running.get(node));
      await("advice", () -> onTcp.status().detail().contains("raft.transport=grpc"));
    }

    // when the node, which would keep gRPC if it had created the catalog, restarts without the key
    restart(LAST, UNSET);

    // then
    assertThatAllUse(Transport.TCP);
    LogClient client = connect(UNSET);
    client.createTopic("t", 1, 3).get();
    assertThat(append(client)).isZero();
  }

  private void assertThatAllUse(Transport transport) {
    for (Endpoint node : endpoints.values()) {
      await(transport.text(), () -> Dialer.detect(List.of(node)).equals(Optional.of(transport)));
    }
  }

  private void restartAll(Map<String, String> given) throws StartException {
    running.values().parallelStream().forEach(LogNode::halt);
    running.clear();
    for (NodeId node : NODES) {
      restart(node, given);
    }
  }

  private void restart(NodeId node, Map<String, String> given) throws StartException {
    Optional.ofNullable(running.remove(node)).ifPresent(LogNode::close);
    Path data = root.resolve(node.toString());
    running.put(
        node,
        new RaftBackend()
            .startNode(
                new NodeSpec(
                    "c",
                    node,
                    Objects.requireNonNull(endpoints.get(node)),
                    endpoints,
                    data,
                    Map.of(),
                    of(given))));
  }

  private LogClient connect(Map<String, String> given) throws StartException {
    LogClient client =
        new RaftBackend().connect(new ClientSpec("c", "client", endpoints, of(given)));
    clients.add(client);
    return client;
  }

  private static Settings of(Map<String, String> given) {
    Map<String, String> all = new HashMap<>(given);
    all.putIfAbsent("request.deadline", "30s");
    return Settings.resolve(RaftSettings.all(), all);
  }

  private static long append(LogClient client) throws Exception {
    return client.open("t", 0).append(new byte[1]).get().offset();
  }

  private static void awaitOnAll(LogClient client, long records) {
    await(
        "all replicas to hold " + records,
        () ->
            client.describe("t").join().partitions().get(0).replicaStates().stream()
                    .filter(state -> state.highWatermark() == records)
                    .count()
                == 3);
  }
}
