package io.rvi.raft;

import io.rvi.contract.ContractClusters;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.contract.LogContract;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class RaftContractTest extends LogContract {
  private final ContractClusters clusters = EmbeddedClusters.of(new RaftBackend());

  @Override
  protected ContractClusters clusters() {
    return clusters;
  }
}
