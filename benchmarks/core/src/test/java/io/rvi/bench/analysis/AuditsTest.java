package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.fault.FaultEvidence;
import io.rvi.bench.fault.FaultOutcome;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.history.AppendOutcome;
import io.rvi.bench.history.HistoryEvent;
import io.rvi.bench.history.HistoryWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which records count as at risk from a fault. */
class AuditsTest {
  @TempDir private Path directory;

  private Path history() {
    return directory.resolve("history");
  }

  /** The load starts at 1000. The third append is sent before 1500 and acknowledged after it. */
  @BeforeEach
  void writeHistory() throws IOException {
    try (HistoryWriter writer =
        new HistoryWriter(history(), new HistoryEvent.Begun("t-0", List.of("n1")))) {
      writer.record(append(0, 1_100, AppendOutcome.COMMITTED, 0));
      writer.record(append(1, 1_200, AppendOutcome.NOT_COMMITTED, -1));
      writer.record(append(2, 2_000, AppendOutcome.COMMITTED, 1));
      writer.record(append(3, 3_000, AppendOutcome.COMMITTED, 2));
    }
  }

  private static HistoryEvent append(
      int sequence, long endedNs, AppendOutcome outcome, long offset) {
    long sentNs = 1_000L + sequence;
    return new HistoryEvent.Append(0, sequence, sequence, sentNs, sentNs, endedNs, outcome, offset);
  }

  private static FaultOutcome.Event fault(long injectedNs) {
    return new FaultOutcome.Event(
        "kill", "", injectedNs, 9_000, 9_000, new FaultEvidence(true, ""), "");
  }

  @Test
  void shouldCountOnlyAcknowledgementsBeforeTheLastFault() throws IOException {
    AckAudit audit = Audits.of(history(), 1_500);

    assertThat(audit.acked()).isEqualTo(3);
    assertThat(audit.atRisk()).isEqualTo(1);
    assertThat(Audits.of(history(), Audits.NO_FAULT_NS).atRisk()).isZero();
  }

  @Test
  void shouldTimeAScheduleFromTheStartOfItsLoad() throws IOException {
    assertThat(Audits.ackedBeforeLast(history(), List.of(fault(500), fault(1_500)))).isEqualTo(2);
    assertThat(Audits.ackedBeforeLast(history(), List.of())).isZero();
  }

  @Test
  void shouldKeepTheTotalOfOldBundlesAndNeverCountFewerThanWereLost() {
    AckAudit.LastFault fault = new AckAudit.LastFault(0, 4);

    assertThat(new AckAudit(9, 0, 0, 0, 0, Map.of(), List.of()).atRisk()).isEqualTo(9);
    assertThat(new AckAudit(9, 6, 0, 0, 0, Map.of(), List.of(), fault).atRisk()).isEqualTo(6);
  }
}
