package io.rvi.bench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DecisionTextTest {
  private static final List<String> WIDE =
      Samples.terminal(
          Samples.table(Samples.row("isr", 3, 2, 2), Samples.row("raft", 3, 1, 1)), 200);

  @Test
  void shouldShowEveryColumnWhereThereIsRoom() {
    assertThat(String.join("\n", WIDE))
        .containsPattern("Crashes survived +2† +1†")
        .contains("0.412 ms", "at least 10000 ms", "612 ms");
  }

  @ParameterizedTest
  @ValueSource(ints = {80, 100, 120, 140})
  void shouldFitTheTerminal(int width) {
    List<String> lines = Samples.terminal(Samples.table(Samples.row("isr", 3, 2, 2)), width);

    assertThat(lines).allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(width));
  }

  @Test
  void shouldFlagAMeasurementThatContradictsTheory() {
    List<String> lines = Samples.terminal(Samples.table(Samples.row("raft", 3, 1, 0)), 200);

    assertThat(lines).anyMatch(line -> line.contains("0 instead of 1 on raft"));
  }

  @Test
  void shouldKeepAFailedRowAndSayWhyBelow() {
    List<String> lines =
        Samples.terminal(
            Samples.table(Samples.row("raft", 5, 2, null, "FAILED: port in use")), 200);

    assertThat(lines).anyMatch(line -> line.contains("a trial failed (FAILED)"));
  }

  @Test
  void shouldPrintNoControlCharacterOfAMark() {
    List<String> lines =
        Samples.terminal(
            Samples.table(Samples.row("isr", 1, 0, 0, "FAILED: \u001b[31mred\nline")), 200);

    assertThat(String.join("", lines)).doesNotContain("\u001b");
  }
}
