package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.ConditionMarks;
import io.rvi.bench.os.CpuTicks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StolenTurnsTest {
  private static final int TURNS = 20;
  private static final CpuTicks QUIET = new CpuTicks(1, 50, 0, 100);
  private static final CpuTicks STOLEN = new CpuTicks(21, 50, 0, 100);

  private final StolenTurns turns = new StolenTurns(TURNS);

  @ParameterizedTest
  @CsvSource({"0, 0, false", "60, 60, false", "70, 60, true", "1000000, 60, true"})
  void shouldOutlastASpellAndKeepALongerOne(int spellTurns, int repeats, boolean isStarved) {
    CpuTicks kept = CpuTicks.ZERO;
    for (int attempt = 0; attempt - turns.count() < TURNS; attempt++) {
      CpuTicks turn = attempt < spellTurns ? STOLEN : QUIET;
      kept = turns.repeats(turn) ? kept : kept.plus(turn);
    }

    assertThat(turns.count()).isEqualTo(repeats);
    assertThat(kept.stolenShare() > ConditionMarks.STOLEN_MAX).isEqualTo(isStarved);
  }

  @Test
  void shouldKeepATurnThatIsTooShortToTell() {
    assertThat(turns.repeats(new CpuTicks(2, 5, 0, 10))).isFalse();
  }
}
