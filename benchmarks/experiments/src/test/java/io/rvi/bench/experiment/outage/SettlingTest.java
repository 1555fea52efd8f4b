package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Links;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.lab.ZooKeeperEnsemble;
import io.rvi.bench.link.CutStyle;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.trial.Clusters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a trial waits until the effects of earlier faults are gone, and then waits for a
 * random time that is drawn from the seed.
 */
@Tag("slow")
final class SettlingTest {
  @TempDir private Path directory;

  private OutageCluster start(Lab lab, String backend, String detection, long seed)
      throws Exception {
    Map<String, String> settings = Map.of("failureDetection", detection);
    return OutageCluster.start(
        lab,
        new Cell(backend, 3, Flush.NONE, 128, Topology.EMBEDDED, settings, false),
        UnaryOperator.identity(),
        100,
        Duration.ofSeconds(30),
        Files.createTempDirectory(directory, "run").resolve("history"),
        seed);
  }

  @Test
  void shouldOutwaitASessionThatIsAboutToExpireWhileAllReplicasAreInSync() throws Exception {
    try (Lab lab = Lab.open(directory.resolve("lab"));
        OutageCluster session = start(lab, "isr", "600ms", 1)) {
      Cluster cluster = session.loaded().cluster();
      ZooKeeperEnsemble ensemble = cluster.zooKeeper().orElseThrow();
      Links links = cluster.links().orElseThrow();
      session.loaded().awaitLevel("at the start");
      NodeId follower = Clusters.leaderFirst(cluster, OutageCluster.TOPIC, new Random(1)).get(1);
      OptionalLong doomed = ensemble.session(follower);
      for (int id = 1; id <= ensemble.servers(); id++) {
        links.cut(Party.node(follower), Party.zooKeeper(id), CutStyle.SILENCE);
      }
      FutureTask<Long> healed =
          new FutureTask<>(
              () -> {
                Waits.until("the session expires", () -> ensemble.session(follower).isEmpty());
                long nowNs = session.loaded().loop().elapsedNs();
                links.healAll();
                return nowNs;
              });
      new Thread(healed).start();

      OutageFinding.Trial trial = session.trial(OutageEvent.NONE);

      assertThat(trial.times().injectedNs()).isGreaterThan(healed.get());
      assertThat(Objects.requireNonNull(trial.setup()).restarts()).isPositive();
      assertThat(ensemble.session(follower)).isPresent().isNotEqualTo(doomed);
    }
  }

  @Test
  void shouldDrawPhasesFromTheSeedAndRecordThem() throws Exception {
    try (Lab lab = Lab.open(directory.resolve("lab"));
        OutageCluster one = start(lab, "memory", "100ms", 1);
        OutageCluster same = start(lab, "memory", "100ms", 1);
        OutageCluster other = start(lab, "memory", "100ms", 2)) {
      long recordedNs = Objects.requireNonNull(one.trial(OutageEvent.NONE).setup()).phaseNs();

      assertThat(recordedNs).isEqualTo(same.awaitPhase());
      assertThat(List.of(recordedNs, same.awaitPhase(), other.awaitPhase()))
          .doesNotHaveDuplicates()
          .allMatch(phaseNs -> phaseNs >= 0 && phaseNs < 100_000_000);
    }
  }
}
