package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a follower whose link is slow, or has lost all packets for a while. */
@Tag("slow")
final class FaultyLinkTest {
  private static final NodeId LEADER = new NodeId(1);
  private static final NodeId NEAR = new NodeId(2);
  private static final NodeId FAR = new NodeId(3);
  private static final int BACKLOG_BYTES = 8_000_000;

  private Relay link;
  private ContractCluster cluster;
  private LogClient client;
  private ReplicatedLog log;

  @BeforeEach
  void startCluster() throws Exception {
    link = new Relay(FAR);
    cluster =
        EmbeddedClusters.of(link.before(new RaftBackend()))
            .create(3, Map.of("request.deadline", "30s"));
    client = cluster.connect("client", Map.of());
    client.createTopic("t", 1, 3).get();
    client.transferLeadership("t", 0, LEADER).get();
    log = client.open("t", 0);
    log.append(new byte[1]).get();
    awaitOnFarNode(1);
  }

  @AfterEach
  void stopCluster() throws IOException {
    cluster.close();
    link.close();
  }

  /**
   * The backlog must be sent only once. If each entry were sent twice, the follower could not keep
   * up with producers that write at half the speed of its link.
   */
  @ParameterizedTest
  @ValueSource(ints = {1_000, 1_000_000})
  void shouldSendABacklogOverASlowLinkOnlyOnce(int recordBytes) throws Exception {
    cluster.stop(FAR);
    int records = BACKLOG_BYTES / recordBytes;
    CompletableFuture.allOf(
            Stream.generate(() -> log.append(new byte[recordBytes]))
                .limit(records)
                .toArray(CompletableFuture<?>[]::new))
        .get();
    link.limit(1_500_000);

    cluster.start(FAR);
    // Wait before measuring, because Ratis sends from a guessed position until the follower has
    // reported where its log ends.
    await("the first part of the backlog", () -> recordsOnFarNode() > 1);
    long missingBytes = (1 + records - recordsOnFarNode()) * recordBytes;
    long before = link.bytes();
    awaitOnFarNode(1 + records);

    assertThat(link.bytes() - before).isLessThan(missingBytes + BACKLOG_BYTES / 5);
  }

  @Test
  void shouldNotWaitForConnectionsThatALongCutHasSilenced() throws Exception {
    link.cut();
    log.append(new byte[1]).get();
    cluster.kill(NEAR);
    await(
        "the node with the newest log to have missed its peers for long",
        () -> cluster.status(LEADER).detail().contains("electing a leader of t/0"));

    link.heal();

    assertThat(log.append(new byte[1]).get().offset()).isEqualTo(2);
  }

  private void awaitOnFarNode(long records) {
    await("the far node to hold " + records + " records", () -> recordsOnFarNode() == records);
  }

  private long recordsOnFarNode() {
    return client.describe("t").join().partitions().get(0).replicaStates().stream()
        .filter(state -> state.node().equals(FAR))
        .mapToLong(state -> state.highWatermark())
        .findFirst()
        .orElse(0);
  }
}
