package io.rvi.bench.experiment.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.CrashVariant;
import io.rvi.bench.plan.LoadSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Machine failures, in theory and on real clusters. */
@Tag("harness")
class ColocationTest {
  @ParameterizedTest
  @CsvSource({
    "1, 1, 1, 0",
    "2, 1, 1, 0",
    "3, 1, 3, 1",
    "3, 2, 3, 1",
    "3, 3, 3, 0",
    "4, 1, 3, 1",
    "5, 1, 5, 2",
    "5, 4, 5, 1",
    "7, 1, 5, 2"
  })
  void shouldBeLimitedByTheReplicasOrByZooKeepersMajority(
      int machines, int minInSync, int servers, int tolerated) {
    Map<String, String> settings = Map.of(Cell.MIN_IN_SYNC, Integer.toString(minInSync));
    Cell cell = new Cell("isr", machines, Flush.NONE, 64, Topology.PROCESSES, settings, true);

    assertThat(Colocation.servers(machines)).isEqualTo(servers);
    assertThat(Colocation.theory(cell)).isEqualTo(tolerated);
  }

  @ParameterizedTest
  @Tag("clusters")
  @CsvSource({
    "2, IN_TURN_LEADER_FIRST, 0",
    "3, AT_ONCE_WITH_LEADER, 1",
    "4, IN_TURN_FOLLOWERS_FIRST, 1"
  })
  void shouldStopWritingWithZooKeepersMajority(
      int machines, CrashVariant variant, int tolerated, @TempDir Path directory) throws Exception {
    Cell cell = new Cell("isr", machines, Flush.NONE, 64, Topology.PROCESSES, Map.of(), true);
    LoadSpec loadSpec =
        LoadSpec.builder(100).resumeMax(Duration.ofSeconds(6)).lossRecords(0).build();
    ClusterSpec spec = CellCluster.spec(cell).startingOften();

    try (Lab lab = Lab.open(directory.resolve("lab"));
        Cluster cluster =
            lab.start(
                spec.withServices(spec.services().withServers(Colocation.servers(machines))))) {
      ZooKeeperEnsemble ensemble = cluster.zooKeeper().orElseThrow();
      CrashTrial.Result result =
          new CrashTrial(
                  new Machines(cluster, true), cell, loadSpec, variant, 1, StallTiming.EACH_KILL)
              .run(directory.resolve("history"));
      CrashFinding found = result.finding();

      assertThat(found.writesResume()).as("%s", found).isEqualTo(tolerated);
      assertThat(found.audit().clean()).as("%s", found).isTrue();
      assertThat(ensemble.leaderFirst()).hasSize(ensemble.servers());
    }
  }
}
