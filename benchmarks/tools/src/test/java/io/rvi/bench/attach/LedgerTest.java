package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.LoadFinding.Records;
import io.rvi.spi.attach.ExistingCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when a missing record counts as lost. */
final class LedgerTest {
  private final Ledger ledger = new Ledger(2, 64, 1);

  private void append(int number, long offset) {
    var unused = ledger.send(number);
    ledger.acknowledge(number, offset);
  }

  @Test
  void shouldCountALossOnlyBetweenTheStartOffsetAndTheEndOfACompleteScan() {
    for (int number = 0; number < 6; number++) {
      append(number, number / 2);
    }
    var unused = ledger.send(6);
    ledger.find(4);
    ledger.find(5);

    assertThat(ledger.count(Map.of(0, 1L), "down"))
        .isEqualTo(new Records(2, 1, 1, 2, "the first was at offset 1 of partition 0"));
    assertThat(ledger.count(Map.of(), "down")).isEqualTo(new Records(2, 0, 0, 4, "down"));
  }

  @Test
  void shouldNotCallARecordWithoutAnOffsetLostOnceRetentionHasRun() {
    append(0, ExistingCluster.Writer.NO_OFFSET);

    assertThat(ledger.count(Map.of(0, 0L), "").lost()).isEqualTo(1);
    assertThat(ledger.count(Map.of(0, 1L), "").expired()).isEqualTo(1);
  }

  @Test
  void shouldIdentifyOnlyUnchangedRecordsThatWereSent() {
    byte[] unsent = new Ledger(2, 64, 1).send(99).clone();
    byte[] sent = ledger.send(3).clone();
    byte[] changed = sent.clone();
    changed[63] ^= 1;

    assertThat(ledger.identify(sent)).hasValue(3);
    assertThat(ledger.identify(changed)).isEmpty();
    assertThat(ledger.identify(unsent)).isEmpty();
    assertThat(ledger.identify(new byte[3])).isEmpty();
  }
}
