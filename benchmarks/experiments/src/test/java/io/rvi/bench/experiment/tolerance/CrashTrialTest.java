package io.rvi.bench.experiment.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.CrashVariant;
import io.rvi.bench.plan.LoadSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Crash trials on in-memory backends. */
@Tag("slow")
class CrashTrialTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200).resumeMax(Duration.ofSeconds(3)).lossRecords(0).build();

  @TempDir private Path directory;

  private CrashFinding crash(int replicas, String replication, CrashVariant variant)
      throws Exception {
    return crash(replicas, replication, variant, "100ms", StallTiming.EACH_KILL);
  }

  private CrashFinding crash(
      int replicas, String replication, CrashVariant variant, String detection, StallTiming stalls)
      throws Exception {
    Cell cell =
        new Cell(
            "memory",
            replicas,
            Flush.NONE,
            64,
            Topology.EMBEDDED,
            Map.of("memory.replication", replication, "failureDetection", detection),
            true);
    try (Lab lab = Lab.open(directory.resolve("lab"));
        Cluster cluster = lab.start(CellCluster.spec(cell))) {
      CrashTrial.Result result =
          new CrashTrial(new Machines(cluster, false), cell, LOAD_SPEC, variant, 3, stalls)
              .run(directory.resolve("history"));
      return result.finding();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, majority, IN_TURN_FOLLOWERS_FIRST, 1",
    "5, majority, AT_ONCE_WITHOUT_LEADER, 2",
    "3, in-sync, AT_ONCE_WITH_LEADER, 2"
  })
  void shouldMeasureTheSameToleranceInWhateverWayReplicasAreKilled(
      int replicas, String replication, CrashVariant variant, int writesResume) throws Exception {
    CrashFinding finding = crash(replicas, replication, variant);

    assertThat(finding.variant()).isEqualTo(variant);
    assertThat(finding.writesResume()).isEqualTo(writesResume);
    assertThat(finding.audit().clean()).isTrue();
    if (Variants.atOnce(variant)) {
      assertThat(Objects.requireNonNull(finding.crowds()))
          .allSatisfy(
              crowd ->
                  assertThat(crowd.leader())
                      .isEqualTo(variant == CrashVariant.AT_ONCE_WITH_LEADER));
      assertThat(finding.kills()).isEmpty();
    } else {
      assertThat(finding.kills().get(0).leader()).isFalse();
      assertThat(finding.kills()).allSatisfy(kill -> assertThat(kill.proof()).isNotEmpty());
    }
  }

  @Test
  void shouldWatchTheHealthyClusterForTwiceTheDetectionTime() throws Exception {
    CrashFinding finding =
        crash(2, "in-sync", CrashVariant.IN_TURN_LEADER_FIRST, "1200ms", StallTiming.EACH_KILL);

    // The follower is killed first, right after the healthy period. A slow machine can only delay
    // that kill, so asserting a lower bound is safe.
    assertThat(Objects.requireNonNull(finding.follower()).atMs()).isGreaterThanOrEqualTo(2_400);
    assertThat(finding.healthyGapNs()).isPositive();
  }

  @Test
  void shouldCountWithoutStoringAnyTime() throws Exception {
    CrashFinding finding =
        crash(3, "in-sync", CrashVariant.IN_TURN_LEADER_FIRST, "100ms", StallTiming.NONE);

    assertThat(finding.writesResume()).isEqualTo(2);
    assertThat(finding.audit().clean()).isTrue();
    assertThat(finding.kills()).hasSize(3).allMatch(kill -> kill.outageNs() == null);
    assertThat(finding.follower()).isNull();
    assertThat(finding.healthyGapNs()).isNull();
  }

  @Test
  void shouldNotCountTheBacklogOfAnOutageAsAtRisk() throws Exception {
    CrashFinding finding = crash(3, "majority", CrashVariant.IN_TURN_LEADER_FIRST);

    // Hundreds of appends are scheduled while the trial waits for writes that do not resume.
    // They are acknowledged only after the last kill, so no kill puts them at risk.
    assertThat(finding.audit().atRisk()).isBetween(1L, finding.audit().acked() - 100);
  }

  @ParameterizedTest
  @CsvSource({"3, majority, AT_ONCE_WITH_LEADER"})
  void shouldLookForTheNumberWhereWritesStop(int replicas, String replication, CrashVariant variant)
      throws Exception {
    CrashFinding finding = crash(replicas, replication, variant);

    assertThat(Objects.requireNonNull(finding.crowds()))
        .extracting(crowd -> crowd.nodes().size(), CrashFinding.Crowd::resumed)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(1, true),
            org.assertj.core.groups.Tuple.tuple(2, false));
  }
}
