package io.rvi.bench.experiment.tolerance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Flush;
import io.rvi.bench.finding.FlawedBackends;
import io.rvi.bench.finding.LossFinding;
import io.rvi.bench.finding.TrialException;
import io.rvi.bench.history.Checker;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.CellCluster;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.LossVariant;
import io.rvi.bench.plan.Predictions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Disk-loss trials on in-memory backends. */
@Tag("slow")
class LossTrialTest {
  private static final LoadSpec LOAD_SPEC =
      LoadSpec.builder(200).resumeMax(Duration.ofSeconds(1)).lossRecords(20).build();

  @TempDir private Path directory;

  private static Cell cell(String backend, int replicas, String replication) {
    return new Cell(
        backend,
        replicas,
        Flush.NONE,
        64,
        Topology.EMBEDDED,
        Map.of("memory.replication", replication, "failureDetection", "100ms"),
        true);
  }

  private LossFinding lose(Cell cell, LossVariant variant) throws Exception {
    try (Lab lab = Lab.open(directory.resolve("lab"));
        Cluster cluster = lab.start(CellCluster.spec(cell))) {
      return new LossTrial(cluster, cell, LOAD_SPEC, variant, directory, 7)
          .run(Variants.revives(variant));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, majority, 0, 0", "4, majority, 2, 3", "3, in-sync, 0, 2"})
  void shouldCountTheLossesThatARecordSurvives(
      int replicas, String replication, int least, int full) throws Exception {
    LossFinding finding =
        lose(cell("memory", replicas, replication), LossVariant.AT_ONCE_LEADER_FIRST);

    assertThat(finding.permanentLoss()).isEqualTo(least);
    assertThat(finding.decides(least)).isTrue();
    assertThat(finding.permanentLossFull()).isEqualTo(full);
    assertThat(finding.promiseBroken()).isFalse();
    assertThat(finding.ackSet()).hasSize(least + 1);
    assertThat(finding.stages()).hasSize(replicas);
    assertThat(finding.proofs()).hasSizeGreaterThanOrEqualTo(replicas);
  }

  @ParameterizedTest
  @EnumSource(LossVariant.class)
  void shouldTellLostFromUnavailableInEachOrder(LossVariant variant) throws Exception {
    // given a majority protocol with four replicas, whose records survive two disk losses but can
    // then no longer be served
    LossFinding finding = lose(cell("memory", 4, "majority"), variant);

    // then
    assertThat(finding.permanentLoss()).isEqualTo(2);
    assertThat(finding.decides(2)).isTrue();
    assertThat(finding.promiseBroken()).isFalse();
    if (Variants.revives(variant)) {
      LossFinding.Revival revived = Objects.requireNonNull(finding.revived());
      assertThat(revived.started()).hasSize(2);
      assertThat(revived.served()).isFalse();
      assertThat(revived.lost()).isZero();
    }
    if (Variants.triesLeftBehind(variant)) {
      assertThat(Objects.requireNonNull(finding.leftBehind()).served()).isFalse();
    }
  }

  @Test
  void shouldServeWhatIsLeftOfAMajorityOfThree() throws Exception {
    LossFinding finding = lose(cell("memory", 3, "majority"), LossVariant.IN_TURN_LEADER_FIRST);

    LossFinding.Revival revived = Objects.requireNonNull(finding.revived());
    assertThat(revived.served()).isTrue();
    assertThat(revived.lost()).isZero();
    // Restarting the two survivors copied the records to the replica that had not acknowledged
    // them, but that copy must not raise the number of tolerated losses.
    assertThat(finding.stages())
        .extracting(LossFinding.Stage::lostLeast)
        .containsExactly(0L, 0L, 20L);
    assertThat(finding.permanentLossFull()).isEqualTo(2);
  }

  @Test
  void shouldServeFromTheLastDiskOfAnInSyncSet() throws Exception {
    Cell cell = cell("memory", 3, "in-sync");
    LossFinding counted = lose(cell, LossVariant.AT_ONCE_LEADER_FIRST);

    LossFinding finding;
    try (Lab lab = Lab.open(directory.resolve("second"));
        Cluster cluster = lab.start(CellCluster.spec(cell))) {
      finding =
          new LossTrial(cluster, cell, LOAD_SPEC, counted.variant(), directory, 7)
              .replaceDisks(counted);
    }

    LossFinding.Revival replaced = Objects.requireNonNull(finding.replaced());
    assertThat(replaced.started()).hasSize(2);
    assertThat(replaced.served()).isTrue();
    assertThat(replaced.lost()).isZero();
    assertThat(finding.stages()).isEqualTo(counted.stages());
    assertThat(finding.proofs()).hasSize(counted.proofs().size() + 3);
  }

  @Test
  void shouldFindLessThanTheoryWhereFollowersKeepNothing() throws Exception {
    // given a log that acknowledges like a majority, but stores each record on only one disk
    Cell cell = cell(FlawedBackends.KeepsOneCopy.NAME, 3, "majority");

    // when
    LossFinding finding = lose(cell, LossVariant.AT_ONCE_LEADER_FIRST);

    // then
    assertThat(finding.permanentLoss()).isLessThan(Predictions.tolerance(cell).permanentLoss());
    assertThat(finding.permanentLossFull()).isLessThan(2);
  }

  @Test
  void shouldSayThatAPromiseWasBrokenWhereNothingWasEverLost() throws Exception {
    // given a log that acknowledges each tenth append without storing it
    Cell cell = cell(FlawedBackends.StoresNothing.NAME, 3, "majority");

    // when
    LossFinding finding = lose(cell, LossVariant.AT_ONCE_LEADER_FIRST);

    // then
    assertThat(finding.permanentLoss()).isEqualTo(-1);
    assertThat(finding.promiseBroken()).isTrue();
  }

  @Test
  void shouldLeaveHistoriesThatGiveTheSameVerdictAgain() throws Exception {
    LossFinding finding = lose(cell("memory", 3, "majority"), LossVariant.AT_ONCE_LEADER_FIRST);

    for (LossFinding.Stage stage : finding.stages()) {
      Path file = directory.resolve("loss-least-after-" + stage.losses() + ".history");
      assertThat(Checker.check(file).lost()).isEqualTo(stage.lostLeast());
    }
    assertThat(finding.stages().get(2).lostLeast()).isEqualTo(20);
  }

  @Test
  void shouldShowNothingWhereStoppedReplicasCannotBeRead() {
    assertThatThrownBy(
            () ->
                lose(
                    cell(FlawedBackends.Unreadable.NAME, 1, "majority"),
                    LossVariant.AT_ONCE_LEADER_FIRST))
        .isInstanceOf(TrialException.class)
        .hasMessageContaining("cannot read a stopped replica");
  }
}
