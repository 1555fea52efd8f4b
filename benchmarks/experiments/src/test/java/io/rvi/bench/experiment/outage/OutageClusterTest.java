package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.ServiceSpec;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cluster spec that outage trials request, without starting a cluster. */
final class OutageClusterTest {
  @ParameterizedTest
  @CsvSource({"kafka, true, 3", "kafka, false, 3", "isr, true, 1", "isr, false, 3"})
  void shouldAskForThreeServersUnlessAnExternalZooKeeperReplacesThem(
      String backend, boolean isExternal, int servers) {
    Cell cell = new Cell(backend, 3, Flush.NONE, 128, Topology.PROCESSES, Map.of(), false);
    ServiceSpec given =
        new ServiceSpec(1, 100, isExternal ? Optional.of("localhost:1") : Optional.empty());

    assertThat(OutageCluster.spec(cell, spec -> spec.withServices(given)).services())
        .isEqualTo(given.withServers(servers));
  }
}
