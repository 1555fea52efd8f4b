package io.rvi.isr.node;

import static io.rvi.isr.node.ReportedFaultsTest.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.isr.ResolvedSettings;
import io.rvi.isr.testkit.Relay;
import io.rvi.spi.Endpoint;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests links so slow that sending one message takes several times as long as the default timeouts.
 */
@Tag("slow")
final class SlowLinkTest {
  private static final int MIB = 1 << 20;
  private static final NodeId LEADER = new NodeId(1);
  private static final NodeId SLOW = new NodeId(2);
  private static final NodeId OTHER = new NodeId(3);

  /**
   * Starts a cluster with the default lag limit and a long session timeout. The long timeout
   * prevents leader changes that are caused only by a busy machine.
   */
  private static TestCluster cluster() throws Exception {
    return new TestCluster(
        3,
        ResolvedSettings.of(
            Map.of(
                "min.insync.replicas", "2",
                "flush", "none",
                "record.bytes.max", "4MiB",
                "zookeeper.session.timeout", "10s",
                "replica.lag.time.max", "660ms")));
  }

  private static LogClient connect(TestCluster cluster) throws Exception {
    return cluster.connect("client", Map.of("request.deadline", "30s", "record.bytes.max", "4MiB"));
  }

  private static UUID createTopic(TestCluster cluster, LogClient client, int partitions) {
    UUID topic = cluster.client.createTopic("t", partitions, 3);
    for (int partition = 0; partition < partitions; partition++) {
      client.transferLeadership("t", partition, LEADER).join();
    }
    return topic;
  }

  @ParameterizedTest(name = "{0} partitions with {1} records of {2} bytes")
  @CsvSource({"1, 20, 100000", "1, 1, 2000000", "20, 1, 100000"})
  void shouldCatchUpAndReplaceTheOtherFollower(int partitions, int records, int bytes)
      throws Exception {
    try (TestCluster cluster = cluster();
        LogClient client = connect(cluster)) {
      UUID topic = createTopic(cluster, client, partitions);
      cluster.stop(SLOW);
      for (int i = 0; i < partitions * records; i++) {
        client.open("t", i % partitions).append(new byte[bytes]).join();
      }
      cluster.linkBetween(SLOW, LEADER).throttle(MIB);

      cluster.start(SLOW);
      cluster.stop(OTHER);

      for (int partition = 0; partition < partitions; partition++) {
        assertThat(append(client.open("t", partition), "after").offset()).isEqualTo(records);
      }
      assertThat(cluster.reports(SLOW, topic))
          .hasSize(partitions)
          .allMatch(report -> report.logEnd() == records + 1);
    }
  }

  @Test
  void shouldCommitARecordThatTakesLongerThanTheControllerFirstWaits() throws Exception {
    try (TestCluster cluster = cluster();
        LogClient client = connect(cluster)) {
      createTopic(cluster, client, 1);
      for (NodeId from : cluster.endpoints.keySet()) {
        cluster.endpoints.keySet().forEach(to -> cluster.linkBetween(from, to).throttle(MIB));
      }

      assertThat(client.open("t", 0).append(new byte[7 * MIB / 2]).join().offset()).isZero();
    }
  }

  @Test
  void shouldAppendAndReadOverASlowClientLink() throws Exception {
    try (TestCluster cluster = cluster();
        LogClient direct = connect(cluster)) {
      createTopic(cluster, direct, 1);
      // Only the client uses this link, because a node never connects to itself.
      Relay relay = cluster.linkBetween(LEADER, LEADER);
      relay.throttle(MIB);
      cluster.endpoints.put(LEADER, new Endpoint("127.0.0.1", relay.port()));
      try (LogClient client = connect(cluster)) {
        ReplicatedLog log = client.open("t", 0);

        assertThat(log.append(new byte[2 * MIB]).join().offset()).isZero();
        assertThat(log.read(0, 1, Consistency.COMMITTED).join().records())
            .singleElement()
            .satisfies(record -> assertThat(record.payload()).hasSize(2 * MIB));
      }
    }
  }
}
