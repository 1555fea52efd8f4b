package io.rvi.bench.lab.contract;

import io.rvi.contract.ContractClusters;
import io.rvi.contract.LogContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs the log contract tests against backend {@code isr} in topology {@code processes}. */
@Tag("clusters")
final class ProcessesIsrContractTest extends LogContract {
  @TempDir static Path base;

  @Override
  protected ContractClusters clusters() {
    return new LinkedLabClusters("isr", base);
  }
}
