package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static io.rvi.raft.Waits.awaitLeader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.contract.FreePorts;
import io.rvi.raft.config.RaftSettings;
import io.rvi.raft.config.RatisProperties;
import io.rvi.raft.link.NodeLink;
import io.rvi.raft.wire.Names;
import io.rvi.raft.wire.Query;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that TCP nodes serve gRPC clients, but not gRPC nodes. */
@Tag("slow")
final class GrpcClientOfTcpTest {
  private static final NodeId NODE = new NodeId(1);
  private static final RaftGroupId CATALOG = Names.catalog("c");
  private static final Map<String, String> TCP =
      Map.of("raft.transport", "tcp", "request.deadline", "60s", "failureDetection", "2s");

  /** On a busy machine, a large read takes longer than an attempt may take by default. */
  private static final Map<String, String> GRPC =
      Map.of(
          "raft.transport", "grpc",
          "request.deadline", "60s",
          "raft.client.rpc.request.timeout", "30s");

  @TempDir private Path root;
  private final Endpoint endpoint = FreePorts.next();

  @Test
  void shouldServeEveryOperationAndReportNoMismatch() throws Exception {
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(3, TCP)) {
      LogClient client = cluster.connect("client", GRPC);
      client.createTopic("t", 1, 2).get();
      ReplicatedLog log = client.open("t", 0);
      // Together, the records exceed both the flow control window and a stream's limit.
      byte[] record = new byte[512 << 10];
      new Random(1).nextBytes(record);
      List<CompletableFuture<Appended>> appends = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        appends.add(log.append(record));
      }
      for (int i = 0; i < 40; i++) {
        assertThat(appends.get(i).get().offset()).isEqualTo(i);
      }

      client.reassign("t", 0, cluster.nodes()).get();
      NodeId next = new NodeId(awaitLeader(client, "t").value() % 3 + 1);
      client.transferLeadership("t", 0, next).get();
      for (NodeId node : cluster.nodes()) {
        assertThat(cluster.status(node).detail()).doesNotContain("raft.transport");
      }
      cluster.kill(next);

      assertThat(log.append(new byte[1]).get().offset()).isEqualTo(40);
      assertThat(log.highWatermark(Consistency.LINEARIZABLE).get()).isEqualTo(41);
      assertThat(log.read(0, Integer.MAX_VALUE, Consistency.LINEARIZABLE).get().records())
          .isNotEmpty()
          .allSatisfy(read -> assertThat(read.payload()).isEqualTo(record));
    }
  }

  @Test
  void shouldLoadGrpcOnlyForAGrpcClientAndEndItsThreadsWithTheNode() throws Exception {
    ColdLoader loader = new ColdLoader();
    Callable<?> start =
        (Callable<?>)
            loader
                .loadClass(Start.class.getName())
                .getConstructor(String.class, Path.class)
                .newInstance(endpoint.toString(), root);
    List<String> grpc = List.of("grpc.internal.ServerImpl", "grpc.netty.NettyServerHandler");

    try (AutoCloseable node = (AutoCloseable) call(start, loader);
        LogClient onTcp = connect(TCP);
        LogClient onGrpc = connect(GRPC)) {
      assertThat(node.getClass().getClassLoader()).isSameAs(loader);
      onTcp.createTopic("t", 1, 1).get();
      assertThat(onTcp.open("t", 0).append(new byte[1]).get().offset()).isZero();
      assertThat(grpc).noneMatch(loader::hasLoaded);
      assertThat(hasGrpcThreads()).isFalse();

      assertThat(onGrpc.open("t", 0).append(new byte[1]).get().offset()).isOne();
      assertThat(grpc).allMatch(loader::hasLoaded);
      assertThat(hasGrpcThreads()).isTrue();
    }

    await("the end of gRPC's threads", () -> !hasGrpcThreads());
  }

  /** Ratis finds its services through the context class loader, which new threads inherit. */
  private static Object call(Callable<?> task, ClassLoader loader) throws Exception {
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      return task.call();
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }

  private boolean hasGrpcThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().startsWith("raft-" + endpoint.port() + "-grpc"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"groups", "voters", "standings", "applied"})
  void shouldRefuseAndReportWhatOnlyANodeAsks(String question) throws Exception {
    try (LogNode node = new Start(endpoint.toString(), root).call()) {
      NodeLink link = grpcLink();
      try {
        Query status = new Query.Status(CATALOG.getUuid());
        assertThat(link.ask(CATALOG, status.encode()).get().isSuccess()).isTrue();
        assertThat(node.status().detail()).doesNotContain("raft.transport");

        assertThatThrownBy(() -> askAsNode(link, question))
            .hasStackTraceContaining("raft.transport=grpc");

        assertThat(node.status().detail()).contains("raft.transport=grpc");
      } finally {
        link.close();
      }
    }
  }

  private static Object askAsNode(NodeLink link, String question) throws Exception {
    return switch (question) {
      case "groups" -> link.groups();
      case "voters" -> link.configure(CATALOG, List.of(), List.of());
      case "standings" -> link.ask(CATALOG, new Query.Standings(List.of()).encode()).get();
      default -> link.ask(CATALOG, new Query.Applied(CATALOG.getUuid()).encode()).get();
    };
  }

  @Test
  void shouldFailARequestWithTheExceptionThatAGrpcNodeWouldSend() throws Exception {
    try (LogNode node = new Start(endpoint.toString(), root).call()) {
      NodeLink link = grpcLink();
      try {
        assertThatThrownBy(
                () -> link.read(Names.catalog("other"), new Query.Read(0, 1).encode()).get())
            .hasCauseInstanceOf(GroupMismatchException.class);
        assertThat(node.status().detail()).doesNotContain("raft.transport");
      } finally {
        link.close();
      }
    }
  }

  private NodeLink grpcLink() {
    return NodeLink.to(NODE, endpoint, RatisProperties.client(settings(GRPC)));
  }

  private LogClient connect(Map<String, String> given) throws Exception {
    return new RaftBackend()
        .connect(new ClientSpec("c", "client", Map.of(NODE, endpoint), settings(given)));
  }

  private static Settings settings(Map<String, String> given) {
    return Settings.resolve(RaftSettings.all(), given);
  }

  /** Starts a single node with default settings. */
  public record Start(String address, Path directory) implements Callable<LogNode> {
    @Override
    public LogNode call() throws Exception {
      Endpoint listen = Endpoint.parse(address);
      return new RaftBackend()
          .startNode(
              new NodeSpec(
                  "c",
                  NODE,
                  listen,
                  Map.of(NODE, listen),
                  directory,
                  Map.of(),
                  settings(Map.of())));
    }
  }
}
