package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.Map;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests first elections on a machine or network where votes take longer than the first-election
 * timeout.
 */
@Tag("slow")
final class SlowVotesTest {
  private static final long SEED = 39;
  private static final int FIRST_ELECTION_MAX_MS = 40;

  @AfterEach
  void removeDelay() {
    SentRequests.release();
  }

  @Test
  void shouldElectFirstLeadersAlthoughEveryVoteOutlastsTheConfiguredTimeout() throws Exception {
    // given
    Random random = new Random(SEED);
    SentRequests.intercept(
        (local, remote, arguments) ->
            arguments[0] instanceof RequestVoteRequestProto
                && delay(3 * FIRST_ELECTION_MAX_MS + random.nextInt(FIRST_ELECTION_MAX_MS)));
    Map<String, String> settings =
        Map.of(
            "request.deadline", "30s",
            "raft.server.rpc.first-election.timeout.min", FIRST_ELECTION_MAX_MS / 2 + "ms",
            "raft.server.rpc.first-election.timeout.max", FIRST_ELECTION_MAX_MS + "ms");

    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(3, settings)) {
      // when
      LogClient client = cluster.connect("client", Map.of());
      client.createTopic("topic", 1, 3).get();

      // then
      assertThat(client.open("topic", 0).append(new byte[1]).get().offset()).isZero();
    }
  }

  private static boolean delay(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return true;
  }
}
