package io.rvi.raft;

import io.rvi.contract.ContractCluster;
import io.rvi.contract.ContractClusters;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.contract.LogContract;
import io.rvi.spi.LogBackend;
import io.rvi.spi.StartException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the log contract on gRPC. {@link RaftContractTest} runs it on the default transport.
 *
 * <p>On gRPC, every partition has heartbeats and elections of its own to pay for. If a busy machine
 * takes longer to serve them all than the election timeout, the elections never end. The lock
 * therefore makes the parts take turns, and the shared clusters, which have the most partitions,
 * detect failures slowly.
 */
@Tag("slow")
@ResourceLock("io.rvi.raft.grpc")
final class GrpcContractTest extends LogContract {
  private final ContractClusters clusters = new GrpcClusters();

  @Override
  protected ContractClusters clusters() {
    return clusters;
  }

  private static final class GrpcClusters implements ContractClusters {
    private final ContractClusters embedded =
        EmbeddedClusters.of(new RaftBackend()).withSetting("raft.transport", "grpc");

    @Override
    public LogBackend backend() {
      return embedded.backend();
    }

    @Override
    public ContractCluster create(int nodes, Map<String, String> overrides) throws StartException {
      return embedded.create(nodes, overrides);
    }

    @Override
    public Map<String, String> sharedOverrides() {
      return Map.of("failureDetection", "3s");
    }
  }
}
