package io.rvi.bench.lab.contract;

import io.rvi.bench.lab.Topology;
import io.rvi.contract.ContractClusters;
import io.rvi.contract.LogContract;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract of backend memory in topology embedded: its nodes share this JVM's memory. */
@Tag("slow")
final class EmbeddedMemoryContractTest extends LogContract {
  @TempDir static Path base;

  /**
   * One instance per test, because only the object that wrote an in-memory directory can read it.
   */
  private @Nullable ContractClusters clusters;

  @Override
  protected ContractClusters clusters() {
    if (clusters == null) {
      clusters = new LabClusters("memory", Topology.EMBEDDED, base);
    }
    return clusters;
  }
}
