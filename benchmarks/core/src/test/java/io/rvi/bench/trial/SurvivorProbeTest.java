package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the probe that checks whether the nodes that survived a fault respond promptly. The nodes
 * run as separate processes.
 */
@Tag("slow")
@Tag("thorough")
class SurvivorProbeTest {
  private static final Duration MAX = Duration.ofSeconds(60);

  @Test
  void shouldNotBlameReplicasForAPausedZooKeeper(@TempDir Path directory) throws Exception {
    Cell cell = new Cell("isr", 1, Flush.NONE, 64, Topology.PROCESSES, Map.of(), true);
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(CellCluster.spec(cell).startingOften());
        LogClient client = cluster.connect("test", Map.of())) {
      Topics.create(client, "topic", 1);
      SurvivorProbe survivors = new SurvivorProbe(cluster, "topic", Set.of(), false);
      assertThat(BoundedWait.until(survivors::arePrompt, MAX)).isTrue();

      cluster.zooKeeper().orElseThrow().pause(1);
      assertThat(survivors.arePrompt()).isFalse();
    }
  }

  @Test
  void shouldTellAPausedSurvivorFromOneWithoutAQuorum(@TempDir Path directory) throws Exception {
    Cell cell = new Cell("raft", 2, Flush.NONE, 64, Topology.PROCESSES, Map.of(), true);
    NodeId survivor = new NodeId(2);
    try (Lab lab = Lab.open(directory);
        Cluster cluster = lab.start(CellCluster.spec(cell).startingOften());
        LogClient client = cluster.connect("test", Map.of())) {
      Topics.create(client, "topic", 2);
      assertThat(BoundedWait.until(() -> cluster.leader("topic", 0).isPresent(), MAX)).isTrue();
      SurvivorProbe survivors = new SurvivorProbe(cluster, "topic", Set.of(), false);
      cluster.kill(new NodeId(1));

      cluster.pause(survivor);
      assertThat(survivors.arePrompt()).isFalse();
      assertThat(new SurvivorProbe(cluster, "topic", Set.of(), true).arePrompt()).isFalse();
      assertThat(new SurvivorProbe(cluster, "topic", Set.of(survivor), false).arePrompt()).isTrue();

      cluster.resume(survivor);
      assertThat(BoundedWait.until(survivors::arePrompt, MAX)).isTrue();
      assertThat(cluster.logTail(survivor).orElseThrow()).doesNotContain(directory.toString());
    }
  }
}
