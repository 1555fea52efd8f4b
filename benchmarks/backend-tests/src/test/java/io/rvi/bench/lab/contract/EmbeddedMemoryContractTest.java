package io.rvi.bench.lab.contract;

import io.rvi.bench.lab.Topology;
import io.rvi.contract.ContractClusters;
import io.rvi.contract.LogContract;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the log contract tests against backend {@code memory} in topology {@code embedded}, where
 * the nodes share this JVM's memory.
 */
@Tag("slow")
final class EmbeddedMemoryContractTest extends LogContract {
  @TempDir static Path base;

  /**
   * The cluster factory. It is created only once per test, because an in-memory directory can be
   * read only by the backend instance that wrote it.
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
