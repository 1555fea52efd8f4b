package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that each phase of a failover is described as it is measured. */
final class PhasesTest {
  private static final long MILLISECOND_NS = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    "epoch, 600, the event until the next epoch",
    "leader, 50, the new epoch until the next leader",
    "ack, 20, the new leader until the next ack"
  })
  void shouldMeasureEachPhaseFromTheEndOfThePreviousOne(String phase, double ms, String span) {
    DescribedFigure described =
        new OutageExperiment()
            .headlineFigures(failover()).stream()
                .filter(one -> one.figure().id().toString().endsWith(".to-" + phase + ".p50"))
                .findFirst()
                .orElseThrow();

    assertThat(described.figure().value()).isEqualTo(ms);
    assertThat(described.meaning()).contains("from " + span);
  }

  /** Returns a run with a kill at 100 ms, an epoch at 700, a leader at 750 and an ack at 770. */
  private static RunData failover() {
    OutageFinding.Trial trial =
        new OutageFinding.Trial(
            OutageEvent.LEADER_KILL,
            "made up",
            "made up",
            null,
            false,
            new OutageFinding.Times(
                100 * MILLISECOND_NS,
                100 * MILLISECOND_NS,
                900 * MILLISECOND_NS,
                950 * MILLISECOND_NS,
                700 * MILLISECOND_NS,
                750 * MILLISECOND_NS,
                MILLISECOND_NS),
            new OutageFinding.Gap(100 * MILLISECOND_NS, 770 * MILLISECOND_NS, true, 1, null, null),
            null);
    OutageFinding cluster = new OutageFinding("a", 0, 1, 600, List.of(trial), null, null, null);
    LoadSpec loadSpec =
        LoadSpec.builder(200).resumeMax(Duration.ofSeconds(5)).lossRecords(0).build();
    return new RunData(
        Plans.of("test", 1, 1, loadSpec, List.of(), null),
        new Findings(List.of(), List.of(), List.of(cluster), true),
        null);
  }
}
