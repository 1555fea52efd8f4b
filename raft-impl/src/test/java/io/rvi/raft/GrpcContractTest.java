package io.rvi.raft;

import io.rvi.contract.ContractClusters;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.contract.LogContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Runs the log contract on gRPC. {@link RaftContractTest} runs it on the default transport.
 *
 * <p>The lock makes the parts take turns. On gRPC, every partition has heartbeats and elections of
 * its own to pay for. The clusters of six parts can need more CPU time than a busy machine leaves
 * them, and then their elections never end.
 */
@Tag("slow")
@ResourceLock("io.rvi.raft.grpc")
final class GrpcContractTest extends LogContract {
  private final ContractClusters clusters =
      EmbeddedClusters.of(new RaftBackend()).withSetting("raft.transport", "grpc");

  @Override
  protected ContractClusters clusters() {
    return clusters;
  }
}
