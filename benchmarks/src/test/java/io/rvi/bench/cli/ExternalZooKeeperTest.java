package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.ServiceSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests runs against a ZooKeeper server that rvi did not start, addressed with a chroot that does
 * not exist yet.
 */
@Tag("slow")
final class ExternalZooKeeperTest {
  @TempDir Path temp;
  private ZooKeeperServer server;
  private ServerCnxnFactory listener;
  private String connect;
  private volatile UnaryOperator<Request> interceptor = request -> request;

  @BeforeEach
  void start() throws Exception {
    server =
        new ZooKeeperServer(temp.toFile(), temp.toFile(), 100) {
          @Override
          public void submitRequestNow(Request request) {
            super.submitRequestNow(interceptor.apply(request));
          }
        };
    InetAddress loopback = InetAddress.getLoopbackAddress();
    listener = ServerCnxnFactory.createFactory(new InetSocketAddress(loopback, 0), 0);
    listener.startup(server);
    connect = "127.0.0.1:" + listener.getLocalPort() + "/team/bench";
  }

  @AfterEach
  void stop() throws IOException {
    listener.shutdown();
    server.getTxnLogFactory().close();
  }

  @Test
  void shouldFailOverInsideTheChrootAndCleanUp() throws Exception {
    ClusterSpec spec =
        ClusterSpec.of("isr", 2, Topology.EMBEDDED)
            .withSettings(Map.of("failureDetection", "1500ms"))
            .withServices(new ServiceSpec(1, 100, Optional.of(connect)));
    try (Lab lab = Lab.open(temp.resolve("lab"));
        Cluster cluster = lab.start(spec);
        LogClient client = cluster.connect("test", Map.of("request.deadline", "60s"))) {
      client.createTopic("t", 1, 2).join();
      ReplicatedLog log = client.open("t", 0);
      log.append(new byte[1]).join();
      NodeId leader = cluster.leader("t", 0).orElseThrow();

      cluster.kill(leader);
      log.append(new byte[1]).join();

      assertThat(cluster.leader("t", 0).orElseThrow()).isNotEqualTo(leader);
      assertThat(children("/team/bench/rvi")).containsExactly(cluster.name());
    }
    assertThat(children("/team/bench/rvi")).isEmpty();
    assertThat(children("/")).containsExactlyInAnyOrder("team", "zookeeper");
  }

  @Test
  void shouldPassDoctorAndLeaveNothing() throws Exception {
    doctor("1s").expect(ExitCode.FINE, "FINE  zookeeper: " + connect);

    assertThat(children("/")).containsExactly("zookeeper");
  }

  @ParameterizedTest
  @CsvSource({"4000, 40000, 4000ms, minSessionTimeout", "200, 2000, 2000ms, maxSessionTimeout"})
  void shouldRefuseAnotherSessionTimeout(int minMs, int maxMs, String granted, String remedy) {
    server.setMinSessionTimeout(minMs);
    server.setMaxSessionTimeout(maxMs);

    doctor("3s").expect(ExitCode.MACHINE, granted + ", but nodes need 3540ms", remedy);
  }

  @Test
  void shouldNameADeniedWrite() throws Exception {
    ACL readOnly = new ACL(ZooDefs.Perms.READ, new Id("world", "anyone"));
    server.getZKDatabase().getDataTree().setACL("/", List.of(readOnly), 1);

    doctor("1s").expect(ExitCode.MACHINE, "/team/bench/rvi", "NoAuth", "ACL");
  }

  @Test
  void shouldNameAServerThatIsTooOld() {
    interceptor =
        request -> request.type == ZooDefs.OpCode.addWatch ? ofUnknownType(request) : request;

    doctor("1s").expect(ExitCode.MACHINE, "127.0.0.1:" + listener.getLocalPort(), "3.6.0 or later");
  }

  /** With five addresses, ZooKeeper's client would allow each a fifth of the nodes' 1140 ms. */
  @Test
  void shouldWaitForASessionThatTakesLongerThanOneServersShareOfTheTimeout() {
    interceptor =
        request -> {
          if (request.type == ZooDefs.OpCode.createSession) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(400));
          }
          return request;
        };
    connect = String.join(",", Collections.nCopies(5, "127.0.0.1:" + listener.getLocalPort()));

    doctor("1s").expect(ExitCode.FINE, "FINE  zookeeper: " + connect);
  }

  @Test
  void shouldRefuseAnOpenPortThatGrantsNoSession() {
    listener.setZooKeeperServer(null);
    try {
      doctor("1s").expect(ExitCode.MACHINE, "no ZooKeeper serves at");
    } finally {
      listener.setZooKeeperServer(server);
    }
  }

  @Test
  void shouldRefuseAMalformedChroot() {
    connect += "/";

    doctor("1s").expect(ExitCode.CONFIGURATION, "zookeeper", "must not end with /");
  }

  private static Request ofUnknownType(Request request) {
    return new Request(
        request.cnxn, request.sessionId, request.cxid, Integer.MAX_VALUE, null, request.authInfo);
  }

  private SmallRun doctor(String detection) {
    return SmallRun.of(
        "doctor",
        temp,
        "zookeeper=" + connect,
        "isr.zookeeper.tick=100ms",
        "failureDetection=" + detection);
  }

  private List<String> children(String path) throws Exception {
    return server.getZKDatabase().getChildren(path, null, null);
  }
}
