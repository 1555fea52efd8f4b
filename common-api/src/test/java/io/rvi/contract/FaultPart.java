package io.rvi.contract;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.spi.Feature;
import io.rvi.spi.NodeStatus;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;

/**
 * Base class of the parts of the contract test suite that inject faults. Each test that injects a
 * fault gets a private cluster with one topic. Deadlines are long, so that a busy machine does not
 * fail an operation that could succeed.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
abstract class FaultPart extends ContractPart {
  static final String TOPIC = "topic";

  /** Connects a client and creates the topic, with a replica on every node. */
  static LogClient clientWithTopic(ContractCluster cluster) throws Exception {
    LogClient client = cluster.connect("client", PATIENT);
    Outcomes.result(client.createTopic(TOPIC, 1, cluster.nodes().size()));
    return client;
  }

  /**
   * Waits until the leader is running and every running replica is in sync and could take over.
   * Then returns the leader.
   */
  static NodeId leader(ContractCluster cluster, LogClient client) {
    Await.until(
        "a leader", () -> isWhole(cluster, partition(client)), () -> "but: " + partition(client));
    return partition(client).leader().orElseGet(() -> leader(cluster, client));
  }

  /** Whether the leader is running and every running replica is in sync. */
  private static boolean isWhole(ContractCluster cluster, TopicDescription.Partition partition) {
    return partition.leader().filter(node -> isRunning(cluster, node)).isPresent()
        && partition.replicas().stream()
            .filter(node -> isRunning(cluster, node))
            .allMatch(partition.inSync()::contains);
  }

  private static boolean isRunning(ContractCluster cluster, NodeId node) {
    return cluster.status(node).state() == NodeStatus.State.RUNNING;
  }

  static NodeId follower(ContractCluster cluster, LogClient client) {
    NodeId leader = leader(cluster, client);
    return cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
  }

  static TopicDescription.Partition partition(LogClient client) {
    return Outcomes.result(client.describe(TOPIC)).partitions().get(0);
  }

  /** Waits until every replica is in sync and fully caught up. No appends may be in flight. */
  static void awaitLevel(ContractCluster cluster, LogClient client) {
    Await.until(
        "every replica is level with the leader",
        () -> {
          TopicDescription.Partition now = partition(client);
          return isWhole(cluster, now)
              && now.highWatermark() == now.logEnd()
              && now.inSync().containsAll(cluster.nodes())
              && now.replicaStates().size() == cluster.nodes().size()
              && now.replicaStates().stream().allMatch(replica -> replica.logEnd() == now.logEnd());
        },
        () -> "but: " + partition(client));
  }

  /** Appends an end marker and returns all records up to and including it. */
  static List<String> everything(ReplicatedLog log) {
    long last = Outcomes.append(log, "the end").offset();
    return Outcomes.readTexts(log, last + 1);
  }

  final void assumeStops(CrashContract.Stop stop) {
    assumeTrue(
        stop == CrashContract.Stop.KILLED || has(Feature.ORDERLY_STOP),
        "the backend has no orderly stop");
  }
}
