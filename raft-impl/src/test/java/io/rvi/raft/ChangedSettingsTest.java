package io.rvi.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.FreePorts;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.Endpoint;
import io.rvi.spi.LogNode;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import io.rvi.spi.StartException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests entries that were accepted under other settings than those of the node that stores them.
 */
@Tag("slow")
final class ChangedSettingsTest {
  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);
  private static final String LARGEST = "16MiB";
  private static final String SMALLEST = "1KiB";

  private final RaftBackend backend = new RaftBackend();
  private final Map<NodeId, Endpoint> nodes = Map.of(ONE, FreePorts.next(), TWO, FreePorts.next());

  @TempDir private Path data;

  /** With two replicas, the commit needs the follower. */
  @ParameterizedTest
  @ValueSource(strings = {"none", "group"})
  @SuppressWarnings("try") // The nodes only have to run.
  void shouldStoreAndReadTheLargestRecordUnderTheSmallestLimit(String flush) throws Exception {
    byte[] record = new byte[16 << 20];
    new Random(1).nextBytes(record);
    ClientSpec spec = new ClientSpec("c", "client", nodes, settings(flush, LARGEST));
    try (LogNode leader = start(ONE, flush, LARGEST);
        LogNode follower = start(TWO, flush, SMALLEST);
        LogClient client = backend.connect(spec)) {
      client.createTopic("t", 1, 2).get();
      client.transferLeadership("t", 0, ONE).get();

      assertThat(client.open("t", 0).append(record).get().offset()).isZero();
    }

    try (LogNode one = start(ONE, flush, SMALLEST);
        LogNode two = start(TWO, flush, SMALLEST);
        LogClient client = backend.connect(spec)) {
      ReplicatedLog log = client.open("t", 0);

      assertThat(log.append(new byte[1]).get().offset()).isOne();
      assertThat(log.read(0, 1, Consistency.LINEARIZABLE).get().records().get(0).payload())
          .isEqualTo(record);
    }
  }

  private LogNode start(NodeId node, String flush, String limit) throws StartException {
    return backend.startNode(
        new NodeSpec(
            "c",
            node,
            Objects.requireNonNull(nodes.get(node)),
            nodes,
            data.resolve(node.toString()),
            Map.of(),
            settings(flush, limit)));
  }

  private Settings settings(String flush, String limit) {
    return Settings.resolve(
        backend.settings(),
        Map.of(
            "flush",
            flush,
            "record.bytes.max",
            limit,
            "failureDetection",
            "3s",
            "request.deadline",
            "2min"));
  }
}
