package io.rvi.bench.figure;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.stats.Mark;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what a mark does to a figure that was otherwise measured well. */
final class CitingRuleTest {
  @ParameterizedTest
  @CsvSource({
    "ms, CPU_STARVED",
    "x, CPU_STARVED",
    "%, CPU_STARVED",
    "ms, REPLICA_DROPPED",
    "records/s, REPLICA_DROPPED"
  })
  void shouldWithholdATimeThatStarvationOrADroppedReplicaDecides(String unit, Mark mark) {
    Citing citing = judge(unit, mark, Mark.FEW_SLICES);

    assertThat(citing.isAllowed()).isFalse();
    assertThat(citing.withholding().orElseThrow().standsFor(mark)).isTrue();
    assertThat(citing.marks()).containsExactly(Mark.FEW_SLICES);
  }

  @Test
  void shouldNeverWithholdACount() {
    Citing citing = judge("records", Mark.CPU_STARVED, Mark.REPLICA_DROPPED);

    assertThat(citing.isAllowed()).isTrue();
    assertThat(citing.marks()).containsExactly(Mark.CPU_STARVED, Mark.REPLICA_DROPPED);
  }

  @Test
  void shouldAllowAnyOtherMarkedTimeOnlyWithItsMark() {
    assertThat(judge("ms", Mark.NOT_STEADY).isAllowed()).isTrue();
    assertThat(judge("ms", Mark.NOT_STEADY).isAllowedAlone()).isFalse();
    assertThat(judge("ms").isAllowedAlone()).isTrue();
  }

  @Test
  void shouldLetOneStarvedRepetitionMarkAPooledPercentileButNoMedian() {
    List<List<Mark>> each =
        List.of(List.of(), List.of(Mark.NOT_STEADY, Mark.CPU_STARVED), List.of());

    assertThat(Mark.ofPooled(each)).containsExactly(Mark.CPU_STARVED);
    assertThat(Mark.ofMedian(each)).isEmpty();
  }

  private static Citing judge(String unit, Mark... marks) {
    FigureId id = new FigureId("latency", "isr-n3-none-1024", "metric");
    return CitingRule.judge(
        CitedFigure.of(id, 5, unit).withMarks(List.of(marks)),
        new CitingRule.Setup(false, false, false, false));
  }

  @Test
  void shouldWithholdATimeByItsMarksAlone() {
    assertThat(CitingRule.judgeTime(List.of(Mark.NOT_STEADY)).withholding()).isEmpty();
    assertThat(CitingRule.judgeTime(List.of(Mark.NOT_STEADY, Mark.CPU_STARVED)).withholding())
        .contains(Uncitable.CPU_STARVED);
  }
}
