package io.rvi.bench.lab.contract;

import io.rvi.bench.lab.Topology;
import io.rvi.contract.ContractClusters;
import io.rvi.contract.LogContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Runs the log contract tests against backend {@code mysql} in topology {@code processes}. */
@Tag("clusters")
@Tag("reference")
@EnabledIf(value = "io.rvi.bench.lab.Mysql#isInstalled", disabledReason = "no mysqld in PATH")
final class ProcessesMysqlContractTest extends LogContract {
  @TempDir static Path base;

  @Override
  protected ContractClusters clusters() {
    return new LabClusters("mysql", Topology.PROCESSES, base);
  }
}
