package io.rvi.bench.report;

import static io.rvi.bench.report.SampleLosses.ISR;
import static io.rvi.bench.report.SampleLosses.ISR_FSYNC;
import static io.rvi.bench.report.SampleLosses.KAFKA;
import static io.rvi.bench.report.SampleLosses.RAFT;
import static io.rvi.bench.report.SampleLosses.RAFT_FSYNC;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.internal.RunData;
import io.rvi.bench.analysis.internal.engine.RunVerdict;
import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DurabilityEvent;
import io.rvi.bench.result.internal.meaning.Severity;
import java.io.IOException;
import java.util.List;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

/** What reports conclude from power losses and disk losses follows from the trials alone. */
final class LossFindingsTest {
  private static final String SCENARIO =
      "When one follower lags, the other loses power, and the leader crashes, ";
  private static final String RAFT_NAME = "raft without fsync";
  private static final String ISR_NAME = "isr (min ISR 2) without fsync";

  private static SampleLosses oneLoses(Cell loser, Cell keeper) {
    return new SampleLosses()
        .onePowerLoss(loser, 200, 210, false)
        .onePowerLoss(keeper, 200, 0, true)
        .onePowerLoss(RAFT_FSYNC, 0, 0, false)
        .onePowerLoss(ISR_FSYNC, 0, 0, false);
  }

  private static String contrast(String loser, String keeper) {
    return SCENARIO
        + (loser + " lost acknowledged records, whereas " + keeper + " lost none: ")
        + (loser + " lost 210 of 500 in 1 of 1 trial, and resumed writes without the old leader,")
        + (" 2000 ms after the restart; "
            + keeper
            + " lost 0 of 500 in 1 trial, and resumed writes")
        + " only with the old leader, 2000 ms after its restart.";
  }

  @Test
  void shouldBlameTheProtocolIfTheFlushClassIsTheSame() throws IOException {
    assertThat(oneLoses(RAFT, ISR).findings())
        .containsExactly(contrast(RAFT_NAME, ISR_NAME) + " Cause: the protocol.");
  }

  @Test
  void shouldSwapTheFindingWithTheDataAndNameNoCauseThatTheoryLacks() throws IOException {
    assertThat(oneLoses(ISR, RAFT).findings())
        .containsExactly(
            contrast(ISR_NAME, RAFT_NAME) + " This run cannot tell protocol from implementation.");
  }

  @Test
  void shouldTellTheDesignsApartInTheDecisionTable() throws IOException {
    for (boolean isSwapped : new boolean[] {false, true}) {
      Cell loser = isSwapped ? ISR : RAFT;
      Cell keeper = isSwapped ? RAFT : ISR;
      Element page =
          oneLoses(loser, keeper).diskLosses(loser, false, 0).diskLosses(keeper, true, 0).page();

      assertThat(cell(page, loser, "One power loss")).startsWith("lost data, resumes 210 of 500");
      assertThat(cell(page, keeper, "One power loss")).startsWith("kept, waits 0 of 500");
      assertThat(cell(page, loser, "Serves again")).isEqualTo("no / yes");
      assertThat(cell(page, keeper, "Serves again")).isEqualTo("yes / yes");
      assertThat(cell(page, ISR, "Disk losses survived"))
          .isEqualTo("2 / 1 acknowledged on 3 copies");
      assertThat(cell(page, RAFT, "Disk losses survived"))
          .isEqualTo("2 / 1 acknowledged on 2 copies");
      assertThat(page.select(".decision + p").text())
          .contains("one follower lags, the other loses power, and the leader crashes");
    }
  }

  private static String cell(Element page, Cell design, String column) {
    return page.select(".decision tr.row").stream()
        .filter(row -> row.text().matches(design.backend() + ",.* without fsync.*"))
        .findFirst()
        .orElseThrow()
        .expectFirst("[data-label='" + column + "']")
        .text();
  }

  @Test
  void shouldCompareKafkaWithTheBackendOfItsOwnProtocol() throws IOException {
    List<String> findings = oneLoses(RAFT, ISR).onePowerLoss(KAFKA, 200, 205, true).findings();

    assertThat(findings).hasSize(2);
    assertThat(findings.get(0)).doesNotContain("kafka").endsWith("Cause: the protocol.");
    assertThat(findings.get(1))
        .startsWith(SCENARIO + "kafka (min ISR 2) without fsync lost acknowledged records")
        .doesNotContain("raft")
        .endsWith("Cause: the implementation, not the protocol.");
  }

  @Test
  void shouldNotCreditADesignWhosePowerLossErasedNothing() throws IOException {
    SampleLosses run =
        new SampleLosses().onePowerLoss(RAFT, 200, 210, false).onePowerLoss(ISR, 0, 0, true);

    assertThat(run.findings()).singleElement().asString().doesNotContain("isr", "Cause");
  }

  @Test
  void shouldBlameTheFlushClassOnlyIfItIsTheOnlyDifference() throws IOException {
    String cause = "Cause: the flush class, not the protocol.";

    assertThat(allLosePower(200, 200, true)).endsWith(cause);
    assertThat(allLosePower(200, 0, true))
        .as("one protocol kept its records")
        .doesNotContain("Cause");
    assertThat(allLosePower(0, 200, true)).as("the other did").doesNotContain("Cause");
    assertThat(allLosePower(200, 200, false)).as("fsync was not tried").doesNotContain("Cause");
  }

  private static String allLosePower(long raftLost, long isrLost, boolean triesFsync)
      throws IOException {
    SampleLosses run =
        new SampleLosses()
            .powerLoss(RAFT, DurabilityEvent.ALL, 200, raftLost, false)
            .powerLoss(ISR, DurabilityEvent.ALL, 200, isrLost, false);
    if (triesFsync) {
      run.powerLoss(RAFT_FSYNC, DurabilityEvent.ALL, 0, 0, false)
          .powerLoss(ISR_FSYNC, DurabilityEvent.ALL, 0, 0, false);
    }
    return String.join(" ", run.findings());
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
    assertThat(run.findings().get(0)).contains("without the old leader in 1 and only with it in 2");
  }

  @Test
  void shouldSayWhoServesFromTheLastDiskAndSwapThatWithTheData() throws IOException {
    String opening = "After all but one of 3 replicas lost their disks, ";
    String copies = "acknowledges with 3 copies for isr (min ISR 2) and 2 copies for raft";

    assertThat(new SampleLosses().diskLosses(ISR, true, 0).diskLosses(RAFT, false, 0).findings())
        .first()
        .asString()
        .startsWith(opening + "isr (min ISR 2) served every record again, but raft did not")
        .contains(copies)
        .endsWith("Cause: the protocol.");
    assertThat(new SampleLosses().diskLosses(ISR, false, 0).diskLosses(RAFT, true, 0).findings())
        .first()
        .asString()
        .startsWith(opening + "raft served every record again, but isr (min ISR 2) did not")
        .contains(copies)
        .doesNotContain("Cause");
  }

  @Test
  void shouldNotCountALogThatLostRecordsAsServed() throws IOException {
    SampleLosses run = new SampleLosses().diskLosses(RAFT, true, 50);

    assertThat(run.value("tolerance", RAFT, "permanent-loss-full.restarts")).isEqualTo(1);
    assertThat(run.value("tolerance", RAFT, "permanent-loss-full.served")).isZero();
    assertThat(run.value("tolerance", RAFT, "permanent-loss-full.lost")).isEqualTo(50);
    assertThat(run.value("tolerance", RAFT, "permanent-loss.served")).isEqualTo(1);
    assertThat(run.findings()).anyMatch(one -> one.contains("raft served a log that lacked"));
  }

  @Test
  void shouldHoldOnlyAnInSyncSetToKeepingTheRecordsOfItsLastDisk() {
    RunData run = new SampleLosses().diskLosses(RAFT, true, 50).diskLosses(ISR, true, 50).run();

    assertThat(RunVerdict.of(run, "test", false).problems())
        .filteredOn(problem -> problem.severity() == Severity.UNSAFE)
        .singleElement()
        .satisfies(problem -> assertThat(problem.scope().cell()).isEqualTo(ISR.name()));
  }
}
