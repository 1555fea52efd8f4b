package io.rvi.bench.experiment.tolerance;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.bench.analysis.CrashCounts;
import io.rvi.bench.figure.DecisionTable.Tolerance;
import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.CrashFinding;
import io.rvi.bench.load.OutcomeCounts;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when crash trials are repeated. The test data gives each trial as the number of crashes
 * that it tolerated, or as {@code ?} if it was undecided.
 */
class RepeatedCrashesTest {
  private static CrashFinding trial(String text) {
    boolean isUndecided = text.equals("?");
    List<CrashFinding.Kill> kills =
        IntStream.rangeClosed(1, isUndecided ? 0 : Integer.parseInt(text))
            .mapToObj(i -> new CrashFinding.Kill(new NodeId(i), false, i, i, true, 1L, "killed"))
            .toList();
    AckAudit audit = new AckAudit(10, 0, 0, 0, 0, Map.of(), List.of());
    return new CrashFinding(
        kills,
        audit,
        new OutcomeCounts(Map.of()),
        1,
        null,
        null,
        null,
        null,
        null,
        150.0,
        isUndecided ? "too slow" : null,
        null,
        null,
        null);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 2, 2", "2, ? 2, 2", "2, 0 0, 0", "2, 0 1, 0", "2, 3 3, 3", "2, ? 0 0, 0", "2, 0 ? 0, 0",
    "2, 0 2,", "2, 0 3,", "2, ? ?,", "2, ? 0 2,", "2, 0 ? ?,", "-1, 0, 0", "-1, ? 1, 1"
  })
  void shouldRepeatUntilTheoryIsConfirmedOrContradictedTwice(
      int theory, String trials, @Nullable Integer count) {
    RepeatedCrashes series = new RepeatedCrashes(theory);
    for (String text : trials.split(" ", -1)) {
      assertThat(series.isOver()).isFalse();
      series.add(trial(text));
    }

    assertThat(series.isOver()).isTrue();
    assertThat(series.finding().allTrials()).hasSize(trials.split(" ", -1).length);
    Tolerance found = CrashCounts.of(List.of(series.finding()), theory, "");
    assertThat(found.measured()).isEqualTo(count);
    assertThat(found.undecided()).isEqualTo(count == null);
  }

  @ParameterizedTest
  @CsvSource({"2, 2 2, 2", "2, 2 1, 1", "2, 2 ?,", "2, ? 1, 1", "2, ? 3,", "-1, 1 ?,"})
  void shouldGiveNoNumberThatAnUndecidedRepetitionCouldChangeToAContradiction(
      int theory, String repetitions, @Nullable Integer count) {
    List<CrashFinding> found =
        Arrays.stream(repetitions.split(" ", -1)).map(RepeatedCrashesTest::trial).toList();

    assertThat(CrashCounts.of(found, theory, "").measured()).isEqualTo(count);
  }
}
