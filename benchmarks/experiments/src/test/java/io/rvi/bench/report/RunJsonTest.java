package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.DecisionTable;
import org.junit.jupiter.api.Test;

final class RunJsonTest {
  /** A table that an older version wrote must remain readable. */
  @Test
  void shouldReadATableThatDoesNotSayItsTrials() {
    String today = RunFiles.write(Samples.table(Samples.row("isr", 3, 2, 2)));
    String before = today.replaceAll("\"trials\"\\s*:\\s*\\d+,(?=\\s*\"remark\")", "");

    DecisionTable table = RunFiles.read(before, DecisionTable.class);

    assertThat(before).isNotEqualTo(today);
    assertThat(table.rows().get(0).faults().writesResume().measured()).isEqualTo(2);
    assertThat(table.rows().get(0).faults().writesResume().trials()).isZero();
  }
}
