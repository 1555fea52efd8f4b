package io.rvi.bench.report;

import static io.rvi.bench.report.SampleLosses.ISR;
import static io.rvi.bench.report.SampleLosses.ISR_FSYNC;
import static io.rvi.bench.report.SampleLosses.KAFKA;
import static io.rvi.bench.report.SampleLosses.RAFT;
import static io.rvi.bench.report.SampleLosses.RAFT_FSYNC;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Severity;
import io.rvi.bench.plan.Cell;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks that the report's statements about power losses and disk losses are derived only from the
 * trials.
 */
final class LossFindingsTest {

  private static SampleLosses oneLoses(Cell loser, Cell keeper) {
    return new SampleLosses()
        .onePowerLoss(loser, 200, 210, false)
        .onePowerLoss(keeper, 200, 0, true)
        .onePowerLoss(RAFT_FSYNC, 0, 0, false)
        .onePowerLoss(ISR_FSYNC, 0, 0, false);
  }

  @Test
  void shouldNameEveryDesignThatLostRecordsAndNoOther() throws IOException {
    SampleLosses run = oneLoses(RAFT, ISR).onePowerLoss(KAFKA, 200, 205, true);

    assertThat(run.findings()).contains("Acknowledged records were lost, as the table shows.");
    assertThat(columns(run.row("Records lost"), "2\\d\\d of 500.*"))
        .containsOnly("kafka, min ISR 2, without fsync", "raft, without fsync (can lose records)");
    assertThat(columns(oneLoses(ISR, RAFT).row("Records lost"), "210 of 500.*"))
        .containsOnly("isr, min ISR 2, without fsync");
  }

  private static List<String> columns(Map<String, String> row, String pattern) {
    return row.entrySet().stream()
        .filter(cell -> cell.getValue().matches(pattern))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void shouldNotCreditADesignWhosePowerLossErasedNothing() throws IOException {
    SampleLosses run =
        new SampleLosses().onePowerLoss(RAFT, 200, 210, false).onePowerLoss(ISR, 0, 0, true);

    assertThat(run.findings()).anyMatch(line -> line.matches("Nothing was erased.*: isr .*"));
  }

  @Test
  void shouldCiteWhatThePowerLossErasedAndWhichRestartWritesNeeded() throws IOException {
    SampleLosses run =
        new SampleLosses()
            .onePowerLoss(KAFKA, 30, 0, true)
            .onePowerLoss(KAFKA, 0, 0, true)
            .onePowerLoss(KAFKA, 12, 12, false);
    String event = "acker-with-laggards.";

    assertThat(run.value("durability", KAFKA, event + "erased")).isEqualTo(42);
    assertThat(run.value("durability", KAFKA, event + "erasing")).isEqualTo(2);
    assertThat(run.value("durability", KAFKA, event + "resumed.without-intact")).isEqualTo(1);
    assertThat(run.value("durability", KAFKA, event + "resumed.with-intact")).isEqualTo(2);
    assertThat(run.value("durability", KAFKA, event + "resumed.after-restart.p50"))
        .as("the time for which the trial kept the leader down is left out")
        .isEqualTo(2_000);
    assertThat(run.row("Records lost").values())
        .anyMatch(cell -> cell.contains("waited for a crashed replica in some trials"));
  }

  @Test
  void shouldSayWhoStaysOfflineWithTheLastDisk() throws IOException {
    for (boolean isrServes : List.of(true, false)) {
      SampleLosses run =
          new SampleLosses().diskLosses(ISR, isrServes, 0).diskLosses(RAFT, !isrServes, 0);

      assertThat(columns(run.row("all in sync"), ".*stayed offline.*"))
          .singleElement()
          .asString()
          .startsWith(isrServes ? "raft" : "isr");
    }
  }

  @Test
  void shouldNotCountALogThatLostRecordsAsServed() throws IOException {
    SampleLosses run = new SampleLosses().diskLosses(RAFT, true, 50);

    assertThat(run.value("tolerance", RAFT, "permanent-loss-full.restarts")).isEqualTo(1);
    assertThat(run.value("tolerance", RAFT, "permanent-loss-full.served")).isZero();
    assertThat(run.value("tolerance", RAFT, "permanent-loss-full.lost")).isEqualTo(50);
    assertThat(run.value("tolerance", RAFT, "permanent-loss.served")).isEqualTo(1);
    assertThat(run.findings())
        .anyMatch(one -> one.contains("50 on raft"))
        .noneMatch(one -> one.contains("unavailable"));
    assertThat(run.row("all in sync").values()).noneMatch(one -> one.contains("offline"));
  }

  @Test
  void shouldHoldOnlyAnInSyncSetToKeepingTheRecordsOfItsLastDisk() {
    RunData run = new SampleLosses().diskLosses(RAFT, true, 50).diskLosses(ISR, true, 50).run();

    assertThat(Analyses.judge(run, "test", false).problems())
        .filteredOn(problem -> problem.severity() == Severity.UNSAFE)
        .singleElement()
        .satisfies(problem -> assertThat(problem.scope().cell()).isEqualTo(ISR.name()));
  }
}
