package io.rvi.isr.node;

import static io.rvi.isr.node.ReportedFaultsTest.append;
import static io.rvi.isr.node.ReportedFaultsTest.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.isr.ResolvedSettings;
import io.rvi.isr.log.RealDisk;
import io.rvi.isr.protocol.Member;
import io.rvi.isr.testkit.Eventually;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a follower whose disk hangs for longer than {@code storage.stall.max} and then responds
 * again.
 */
@Tag("slow")
class StallRecoveryTest {
  private static final NodeId FOLLOWER = new NodeId(3);

  private final StallingDisk disk = new StallingDisk();

  @AfterEach
  void heal() {
    disk.heal();
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "group"})
  void shouldRejoinOnTheSameStorageAfterEachStall(String flush, @TempDir Path machine)
      throws Exception {
    try (TestCluster cluster = cluster(flush, machine);
        LogClient client = cluster.connect("client", "30s")) {
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      Member before = Objects.requireNonNull(cluster.registration(FOLLOWER));

      for (int i = 0; i < 2; i++) {
        stall(cluster, log, disk::stall);
        disk.heal();
        cluster.awaitInSync(topic, 0, 3);
        Eventually.until(
            () -> "running", () -> cluster.status(FOLLOWER).state() == NodeStatus.State.RUNNING);
      }

      assertThat(cluster.registration(FOLLOWER)).matches(before::sameStorage);
      client.transferLeadership("t", 0, FOLLOWER).join();
      assertThat(readAll(log)).containsExactly("before", "during", "before", "during");
    }
  }

  @Test
  void shouldStayOutOfServiceIfTheStalledFsyncFails(@TempDir Path machine) throws Exception {
    try (TestCluster cluster = cluster("group", machine);
        LogClient client = cluster.connect("client", "30s")) {
      cluster.client.createTopic("t", 1, 3);
      stall(cluster, client.open("t", 0), disk::stallFsyncs);

      disk.failNextFsync();
      disk.heal();

      awaitFailure(cluster, "Input/output error; check the disk, then restart the node");
      assertThat(cluster.registration(FOLLOWER)).isNull();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldRetryWithoutZooKeeperUntilItRejoinsOrIsStopped(boolean stop, @TempDir Path machine)
      throws Exception {
    try (TestCluster cluster = cluster("group", machine);
        LogClient client = cluster.connect("client", "30s")) {
      UUID topic = cluster.client.createTopic("t", 1, 3);
      stall(cluster, client.open("t", 0), disk::stallFsyncs);

      cluster.zooKeeperLink(FOLLOWER).cut();
      disk.heal();
      awaitFailure(cluster, "cannot restart: ZooKeeper");
      if (stop) {
        cluster.stop(FOLLOWER);
      }
      cluster.zooKeeperLink(FOLLOWER).heal();
      if (stop) {
        cluster.start(FOLLOWER);
      }

      cluster.awaitInSync(topic, 0, 3);
    }
  }

  private TestCluster cluster(String flush, Path machine) throws StartException {
    NodeSettings settings =
        ResolvedSettings.of(
            Map.of(
                "flush",
                flush,
                "failureDetection",
                "2s",
                "storage.stall.max",
                "1s",
                "start.timeout",
                "3s",
                "storage.boot.token",
                machine.resolve("absent").toString()));
    return new TestCluster(3, settings, node -> node.equals(FOLLOWER) ? disk : new RealDisk());
  }

  private static void stall(TestCluster cluster, ReplicatedLog log, Runnable how) {
    append(log, "before");
    how.run();
    append(log, "during");
    awaitFailure(cluster, "the disk hangs");
    Eventually.until(() -> "it leaves", () -> cluster.registration(FOLLOWER) == null);
  }

  private static void awaitFailure(TestCluster cluster, String text) {
    Eventually.until(
        () -> text + " in " + cluster.status(FOLLOWER),
        () -> cluster.status(FOLLOWER).detail().contains(text));
    assertThat(cluster.status(FOLLOWER).state()).isEqualTo(NodeStatus.State.FAILED);
  }
}
