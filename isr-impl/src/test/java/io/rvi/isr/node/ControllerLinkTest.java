package io.rvi.isr.node;

import static io.rvi.isr.node.ReportedFaultsTest.another;
import static io.rvi.isr.node.ReportedFaultsTest.append;
import static io.rvi.isr.node.ReportedFaultsTest.readAll;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.isr.ResolvedSettings;
import io.rvi.isr.protocol.controller.ControllerConfig;
import io.rvi.isr.testkit.Eventually;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests moving leadership to a node that the controller cannot reach, while the link between them
 * stays cut.
 */
@Tag("slow")
class ControllerLinkTest {
  @ParameterizedTest(name = "min.insync.replicas {0}, by preferred-leader election: {1}")
  @CsvSource({"1, false", "2, false", "3, false", "2, true"})
  void shouldResumeWrites(String minInsync, boolean preferred) throws Exception {
    NodeSettings settings =
        ResolvedSettings.of(
            Map.of(
                "min.insync.replicas",
                minInsync,
                "zookeeper.session.timeout",
                "30s",
                "replica.lag.time.max",
                "660ms",
                "leader.imbalance.check.interval",
                preferred ? "2s" : "0s"));
    try (TestCluster cluster = new TestCluster(3, preferred ? patient(settings) : settings);
        LogClient client = cluster.connect("client", "15s")) {
      UUID topic = cluster.client.createTopic("t", 1, 3);
      NodeId controller = cluster.controller();
      List<NodeId> others =
          cluster.running.keySet().stream().filter(node -> !node.equals(controller)).toList();
      NodeId target = others.get(0);
      client.reassign("t", 0, List.of(others.get(1), target, controller)).join();
      client.transferLeadership("t", 0, others.get(1)).join();
      ReplicatedLog log = client.open("t", 0);
      append(log, "before");
      cluster.awaitInSync(topic, 0, 3);

      cluster.linkBetween(controller, target).cut();
      cluster.linkBetween(target, controller).cut();
      if (preferred) {
        // Reassign only now, so that no preferred-leader check can move leadership before the link
        // is cut. Do not wait for the reassignment, because it may not complete until the
        // controller's replica is in sync.
        var unused = client.reassign("t", 0, List.of(target, others.get(1), controller));
        Eventually.until(
            () -> target + " leads", () -> cluster.awaitLeader(topic, 0).equals(target));
      } else {
        client.transferLeadership("t", 0, target).join();
      }

      append(log, "during");

      assertThat(readAll(log)).containsExactly("before", "during");
      cluster.heal(target);
      cluster.awaitInSync(topic, 0, 3);
    }
  }

  /**
   * Returns the settings with a long metadata retry interval. A controller does not elect a
   * preferred leader that has been silent for two retry intervals. The long interval keeps the
   * controller from noticing the cut link before its next preferred-leader check.
   */
  private static NodeSettings patient(NodeSettings settings) {
    ControllerConfig controller = settings.controller();
    return new NodeSettings(
        settings.replica(),
        new ControllerConfig(
            controller.minInsyncReplicas(),
            controller.uncleanElection(),
            10_000,
            controller.preferredLeaderMs(),
            controller.absenceMs(),
            controller.tickMs(),
            controller.rules(),
            controller.recoveryWaitMs()),
        settings.log(),
        settings.sessionTimeout(),
        settings.startTimeout(),
        settings.requestDeadline(),
        settings.stallMax(),
        settings.recordBytesMax(),
        settings.bootToken());
  }

  @Test
  void shouldReportAReplicaThatCannotCatchUp() throws Exception {
    try (TestCluster cluster = new TestCluster(2, ReportedFaultsTest.steady(1))) {
      UUID topic = cluster.client.createTopic("t", 1, 2);
      NodeId follower = another(cluster, cluster.awaitLeader(topic, 0));

      cluster.isolate(follower);

      Eventually.until(
          () -> "a problem in " + cluster.status(follower),
          () -> cluster.status(follower).detail().contains("t-0 is out of sync and stuck"));
      cluster.heal(follower);
      Eventually.until(() -> "no problem", () -> cluster.status(follower).detail().isEmpty());
    }
  }
}
