package io.rvi.raft;

import io.rvi.contract.ContractClusters;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.contract.LogContract;
import org.junit.jupiter.api.Tag;

/** Runs the log contract on gRPC. {@link RaftContractTest} runs it on the default transport. */
@Tag("slow")
final class GrpcContractTest extends LogContract {
  private final ContractClusters clusters =
      EmbeddedClusters.of(new RaftBackend()).withSetting("raft.transport", "grpc");

  @Override
  protected ContractClusters clusters() {
    return clusters;
  }
}
