package io.rvi.bench.experiment.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.OutageFinding;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.OperationLog;
import io.rvi.bench.load.ScriptedLog;
import io.rvi.bench.load.VirtualClock;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.OutageEvent;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how outage lengths are computed from known acknowledgement times. */
class OutageTimingTest {
  private static final long ONE_MS_NS = 1_000_000;
  private static final long EVENT_NS = 2_000 * ONE_MS_NS;
  private static final OutageFinding.Times TIMES =
      new OutageFinding.Times(
          EVENT_NS,
          EVENT_NS + 5 * ONE_MS_NS,
          EVENT_NS + 2_500 * ONE_MS_NS,
          EVENT_NS + 3_000 * ONE_MS_NS,
          null,
          null,
          null);

  private final VirtualClock clock = new VirtualClock();

  /** Runs a load against a log that responds at scripted times, relative to the load's start. */
  private OperationLog answering(LongUnaryOperator script) throws InterruptedException {
    long origin = clock.nowNs();
    OpenLoopPlan plan =
        new OpenLoopPlan(
            new Arrivals.Constant(1_000),
            Duration.ZERO,
            Duration.ofSeconds(6),
            100_000,
            Duration.ofSeconds(10));
    ScriptedLog log =
        new ScriptedLog(clock, sentNs -> origin + script.applyAsLong(sentNs - origin));
    return new OpenLoop(plan, log, clock).run().operations();
  }

  private static OutageFinding.Gap gap(OperationLog operations) {
    return Objects.requireNonNull(OutageTiming.of(operations, TIMES, true));
  }

  @Test
  void shouldMeasureTheGapAndTheTimeUntilTheBandIsMetAgain() throws Exception {
    // given responses in 1 ms, then none for 700 ms, then responses in 10 ms for half a second
    OperationLog operations =
        answering(
            sentNs ->
                sentNs < EVENT_NS
                    ? sentNs + ONE_MS_NS
                    : sentNs < EVENT_NS + 700 * ONE_MS_NS
                        ? EVENT_NS + 700 * ONE_MS_NS
                        : sentNs < EVENT_NS + 1_200 * ONE_MS_NS
                            ? sentNs + 10 * ONE_MS_NS
                            : sentNs + ONE_MS_NS);

    OutageFinding.Gap gap = gap(operations);

    assertThat(gap.ended()).isTrue();
    assertThat(gap.lengthNs()).isBetween(698 * ONE_MS_NS, 702 * ONE_MS_NS);
    assertThat(gap.bandNs()).isEqualTo(2 * ONE_MS_NS);
    assertThat(gap.backNs()).isBetween(1_199 * ONE_MS_NS, 1_202 * ONE_MS_NS);
  }

  @Test
  void shouldTakeNoTimeToBeBackInABandThatWasNeverLeft() throws Exception {
    OperationLog operations = answering(sentNs -> sentNs + ONE_MS_NS);

    assertThat(gap(operations).backNs()).isZero();
  }

  @Test
  void shouldSayNothingOfTheBandWhereItWasNotMetBeforeTheEventWasUndone() throws Exception {
    OperationLog operations =
        answering(sentNs -> sentNs < EVENT_NS ? sentNs + ONE_MS_NS : sentNs + 10 * ONE_MS_NS);

    assertThat(gap(operations).backNs()).isNull();
  }

  @Test
  void shouldSayThatWritesDidNotResume() throws Exception {
    OperationLog operations =
        answering(
            sentNs ->
                sentNs < EVENT_NS
                    ? sentNs + ONE_MS_NS
                    : Math.max(sentNs, EVENT_NS + 2_600 * ONE_MS_NS));

    OutageFinding.Gap gap = Objects.requireNonNull(OutageTiming.of(operations, TIMES, false));

    assertThat(gap.ended()).isFalse();
    assertThat(gap.lengthNs()).isBetween(2_498 * ONE_MS_NS, 2_502 * ONE_MS_NS);
    assertThat(gap.backNs()).isNull();
    assertThat(gap.healGapNs()).isBetween(2_590 * ONE_MS_NS, 2_610 * ONE_MS_NS);
  }

  @Test
  void shouldCloseAGapThatIsOpenWhenTheObservationEnds() throws Exception {
    // given a log whose only pause lasts from 19 ms before the end until 5 ms after it
    long fromNs = TIMES.healedNs() - 19 * ONE_MS_NS;
    long toNs = TIMES.healedNs() + 5 * ONE_MS_NS;
    OperationLog operations =
        answering(sentNs -> sentNs >= fromNs && sentNs < toNs ? toNs : sentNs + ONE_MS_NS);

    OutageFinding.Gap gap = gap(operations);

    assertThat(gap.ended()).isTrue();
    assertThat(gap.lengthNs()).isBetween(23 * ONE_MS_NS, 25 * ONE_MS_NS);
    assertThat(complaints(operations, gap, Plan.RULES)).isEmpty();
    assertThat(complaints(operations, gap, 18)).hasSize(1);
  }

  private static List<String> complaints(OperationLog log, OutageFinding.Gap gap, int rules) {
    LoadSpec loadSpec = LoadSpec.builder(1).lossRecords(0).build();
    return OutageAnalysis.checkGaps(
        IntStream.range(0, log.size()).mapToLong(log::endedNs).sorted().toArray(),
        List.of(
            new OutageFinding.Trial(OutageEvent.NONE, "none", "", null, false, TIMES, gap, null)),
        Plans.withRules(Plans.of("test", 1, 1, loadSpec, List.of(), null), rules));
  }
}
