package io.rvi.bench.experiment.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.DurabilityEvent;
import io.rvi.bench.plan.Scenarios;
import io.rvi.bench.trial.Recovery;
import io.rvi.bench.trial.RecoveryWatch;
import io.rvi.bench.trial.StopTheory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slow restart must not be mistaken for a log that stays offline. */
@Tag("slow")
final class RestartProbeTest {
  @ParameterizedTest
  @CsvSource({
    "raft, 3, NONE, ALL, PERMITTED, PERMITTED",
    "isr, 3, NONE, ALL, PERMITTED, PERMITTED",
    "raft, 3, GROUP, ALL, EXCLUDED, EXCLUDED",
    "raft, 3, GROUP, ACKER_WITH_LAGGARDS, EXCLUDED, EXCLUDED",
    "raft, 3, NONE, ACKER_WITH_LAGGARDS, PERMITTED, PERMITTED",
    "raft, 4, GROUP, ACKER_WITH_LAGGARDS, PREDICTED, EXCLUDED",
    "isr, 3, NONE, ACKER_WITH_LAGGARDS, PREDICTED, EXCLUDED",
    "isr, 3, GROUP, ACKER_WITH_LAGGARDS, EXCLUDED, EXCLUDED",
    "kafka, 3, NONE, ACKER_WITH_LAGGARDS, PREDICTED, PERMITTED",
    "kafka, 3, EACH, ACKER_WITH_LAGGARDS, PREDICTED, EXCLUDED",
    "kafka, 5, NONE, ACKER_WITH_LAGGARDS, PREDICTED, PERMITTED",
    "isr, 5, GROUP, ACKER_WITH_LAGGARDS, PREDICTED, EXCLUDED",
    "isr, 5, GROUP, ACKER_LAST, EXCLUDED, EXCLUDED",
    "isr, 3, NONE, ACKER_LAST, PREDICTED, EXCLUDED",
    "kafka, 3, NONE, ACKER_LAST, PREDICTED, PERMITTED"
  })
  void shouldPredictAStopOnlyWhileANeededReplicaIsDown(
      String backend,
      int replicas,
      Flush flush,
      DurabilityEvent event,
      StopTheory first,
      StopTheory all) {
    Map<String, String> settings =
        backend.equals("raft") ? Map.of() : Map.of(Cell.MIN_IN_SYNC, "2");
    Cell cell = new Cell(backend, replicas, flush, 64, Topology.PROCESSES, settings, false);

    assertThat(RestartProbe.withFirstBack(event, cell)).isEqualTo(first);
    assertThat(RestartProbe.withAllBack(event, cell)).isEqualTo(all);
    assertThat(RestartProbe.forReads(event, cell, false)).isEqualTo(all);
    assertThat(RestartProbe.forReads(event, cell, true)).isNotEqualTo(StopTheory.PERMITTED);
  }

  @ParameterizedTest
  @CsvSource({"3, 1, 2", "3, 2, 2", "3, 3, 3", "5, 4, 4"})
  void shouldKeepEnoughReplicasToAcknowledge(int replicas, String minInSync, int acknowledging) {
    Cell cell =
        new Cell(
            "isr",
            replicas,
            Flush.NONE,
            64,
            Topology.PROCESSES,
            Map.of("min.insync.replicas", minInSync),
            false);

    assertThat(Scenarios.acknowledging(DurabilityEvent.ACK_SET, cell)).isEqualTo(acknowledging);
  }

  @Test
  void shouldAwaitARecoveryThatTakesSeveralWindowsIfAStopIsOnlyPermitted(@TempDir Path temp)
      throws Exception {
    Duration window = Duration.ofMillis(500);
    ClusterSpec spec =
        ClusterSpec.of("memory", 1, Topology.EMBEDDED)
            .withSettings(Map.of("failureDetection", "100ms"));
    try (Lab lab = Lab.open(temp);
        Cluster cluster = lab.start(spec)) {
      long servesAtNanos = System.nanoTime() + window.multipliedBy(3).toNanos();

      Recovery recovery =
          new RecoveryWatch(cluster, "t", window)
              .await(() -> System.nanoTime() - servesAtNanos > 0, StopTheory.PERMITTED, Set.of());

      assertThat(recovery).isEqualTo(Recovery.RESUMED);
    }
  }
}
