package io.rvi.bench.figure;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.Figures;
import org.junit.jupiter.api.Test;

final class LimitRuleTest {
  private static final String ID = "jmh/raft-n3-group-1024/LatencyByReplicas.p99";
  private static final Sample TURNS = new Sample(Sample.Unit.TURN, 40, 40, 2);
  private static final Sample PERIODS = new Sample(Sample.Unit.PERIOD, 6, 6, 2);

  @Test
  void shouldLetAPooledP99MissALimitOnlyIfItComesFromTurns() {
    CitedFigure p99 = Figures.cite(ID, new Figure(12.0, "ms", 11.0, 14.0, false, 40, ""));

    assertThat(LimitRule.ofP99(p99, true, true, TURNS)).isEqualTo(new LimitRule(true, true));
    assertThat(LimitRule.ofP99(p99, true, true, PERIODS)).isEqualTo(new LimitRule(true, false));
    assertThat(LimitRule.ofP99(p99, false, true, TURNS)).isEqualTo(new LimitRule(false, false));
  }

  @Test
  void shouldLetABoundFromFailedAppendsMissALimitButNeverMeetIt() {
    CitedFigure p99 = Figures.cite(ID, Figure.atLeast(30, "ms", 40));

    assertThat(LimitRule.ofP99(p99, true, true, TURNS)).isEqualTo(new LimitRule(false, true));
  }
}
