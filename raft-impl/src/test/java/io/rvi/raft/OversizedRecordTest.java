package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a client that allows larger records than its cluster. */
@Tag("slow")
final class OversizedRecordTest {
  @Test
  void shouldSayThatTheRecordCanNeverFitAndKeepTheLeader() throws Exception {
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(1, Map.of());
        LogClient client =
            cluster.connect(
                "client", Map.of("record.bytes.max", "8MiB", "request.deadline", "60s"))) {
      client.createTopic("t", 1, 1).get();
      ReplicatedLog log = client.open("t", 0);
      Appended before = log.append(new byte[1]).get();

      assertThatThrownBy(() -> log.append(new byte[5 << 20]).get())
          .cause()
          .hasMessageContaining("record.bytes.max")
          .isInstanceOfSatisfying(
              NotCommittedException.class,
              refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.RECORD_TOO_LARGE));

      assertThat(log.append(new byte[1]).get()).isEqualTo(new Appended(1, before.epoch()));
    }
  }
}
