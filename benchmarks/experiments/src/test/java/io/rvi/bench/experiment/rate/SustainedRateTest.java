package io.rvi.bench.experiment.rate;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.Validity;
import io.rvi.bench.finding.Findings;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.finding.RateFinding;
import io.rvi.bench.finding.RateFinding.OfferedRate;
import io.rvi.bench.finding.SampleLoads;
import io.rvi.bench.finding.SliceMarks;
import io.rvi.bench.finding.Slices;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.ScriptedLog;
import io.rvi.bench.load.VirtualClock;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.LoadSpec;
import io.rvi.bench.plan.Plan;
import io.rvi.bench.plan.Plans;
import io.rvi.bench.plan.RatePlan;
import io.rvi.bench.report.Derived;
import io.rvi.bench.report.DerivedTables;
import io.rvi.bench.report.RunReport;
import io.rvi.bench.run.Planner;
import io.rvi.bench.stats.IntervalKind;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.verify.RunVerdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the interval and the warning marks of the sustained rate over several clusters. */
final class SustainedRateTest {
  private static final Cell CELL =
      new Cell("isr", 3, Flush.NONE, 64, Topology.PROCESSES, Map.of(), false);
  private static final Duration LENGTH = Duration.ofSeconds(3);
  private static final Plan RUN = run(LENGTH);

  private static final LoadFinding HELD = SampleLoads.late(0, 0);
  private static final LoadFinding MISSED = SampleLoads.with(HELD, Map.of("saturated", true));

  @Test
  void shouldGiveTheMedianLimitAnIntervalThatIncludesTheLastStep() {
    List<RateFinding> found = clusters(fork -> fork == 0 ? MISSED : HELD);

    assertThat(median(found))
        .isEqualTo(
            new Figure(5_000.0, "records/s", 2_000.0, 10_000.0, false, 6, "")
                .withIntervalKind(IntervalKind.RANGE));
    assertThat(median(found.subList(1, 4))).isEqualTo(Figure.of(5_000, "records/s", 3));

    found.set(0, cluster(0, new OfferedRate(10_000, false, HELD)));
    assertThat(median(found)).isEqualTo(Figure.atLeast(5_000, "records/s", 6));

    found.set(0, cluster(0, new OfferedRate(2_000, false, MISSED)));
    assertThat(median(found).value()).as("the worst cluster is not left out").isNull();
  }

  @Test
  void shouldMarkATrendThatTheClustersShareButNotNoise() {
    List<RateFinding> rising = clusters(fork -> drifting(1.2 + fork / 100.0));
    List<RateFinding> noisy = clusters(fork -> drifting(fork % 2 == 0 ? 1.2 : 1 / 1.2));

    assertThat(List.of(median(rising), heldByAll(rising)))
        .allSatisfy(rate -> assertThat(rate.marks()).containsExactly(Mark.NOT_STEADY));
    assertThat(List.of(median(noisy), heldByAll(noisy)))
        .allSatisfy(rate -> assertThat(rate.marks()).isEmpty());
  }

  @Test
  void shouldNotLetOneClusterMarkARateThatAllHeld() {
    List<RateFinding> found = clusters(fork -> HELD);
    found.set(
        0,
        cluster(
            0,
            new OfferedRate(5_000, false, MISSED),
            new OfferedRate(3_000, true, SampleLoads.warmed(false, true))));

    assertThat(heldByAll(found)).isEqualTo(Figure.of(3_000, "records/s", 6));
  }

  @ParameterizedTest
  @CsvSource({"29, 11, true", "30, 11, false", "29, 10, false"})
  void shouldStoreTheMarkOfShortStepsWithoutDegradingTheRun(
      int seconds, int rules, boolean isMarked) throws IOException {
    RunData run =
        new RunData(
            Plans.withRules(run(Duration.ofSeconds(seconds)), rules),
            findings(clusters(fork -> HELD)),
            null);
    RunVerdict verdict = new RunVerdict();
    new RateExperiment().judge(run, verdict);
    Derived derived = new RunReport(run).derive();

    assertThat(derived.curves())
        .filteredOn(figure -> figure.marks().contains(Mark.SHORT_STEPS))
        .extracting(figure -> figure.id().metric())
        .isEqualTo(
            isMarked ? List.of("sustained", "sustained.next", "sustained.median") : List.of());
    assertThat(
            Objects.requireNonNull(derived.tables().get(DerivedTables.RATES_JSON))
                .contains(Mark.SHORT_STEPS.name()))
        .isEqualTo(isMarked);
    assertThat(verdict.validity()).isEqualTo(Validity.VALID);
  }

  @Test
  void shouldCutTheCountedOperationsIntoEqualParts() throws Exception {
    VirtualClock clock = new VirtualClock();
    OpenLoopPlan plan =
        new OpenLoopPlan(
            new Arrivals.Constant(100),
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            1_000,
            Duration.ofSeconds(10));
    // Each operation takes 1 ms longer than the interval between operations, so the queue grows.
    LoadResult load = new OpenLoop(plan, ScriptedLog.queue(clock, 11_000_000), clock).run();

    List<Slices.Slice> parts = SliceMarks.parts(load, 4);

    assertThat(parts).extracting(Slices.Slice::operations).containsExactly(50L, 50L, 50L, 50L);
    assertThat(parts)
        .extracting(part -> Math.round(part.p50Ns() / 1e6))
        .containsExactly(135L, 185L, 235L, 285L);
  }

  @Test
  void shouldExpectAReplicaToDropOutOnlyAtARateThatDidNotHold() {
    LoadFinding.Audit dropout =
        new LoadFinding.Audit(new LoadFinding.Records(1, 0, 0, 0, ""), List.of("n2"), List.of());
    LoadFinding.Audit loss =
        new LoadFinding.Audit(new LoadFinding.Records(1, 1, 0, 0, ""), List.of(), List.of());

    assertThat(afterOneRate(true, dropout).validity()).isEqualTo(Validity.VALID);
    assertThat(afterOneRate(false, dropout).reasons())
        .anyMatch(reason -> reason.contains("REPLICA DROPPED"));
    assertThat(afterOneRate(true, loss).reasons())
        .anyMatch(reason -> reason.contains("PROMISE BROKEN"));
  }

  private static Plan run(Duration step) {
    return Planner.plan(
        Plan.builder("test")
            .loadSpec(LoadSpec.builder(200).warmUp(LENGTH).resumeMax(LENGTH).lossRecords(0).build())
            .rate(
                new RatePlan(
                    List.of(CELL),
                    List.of(2_000, 5_000, 10_000),
                    step,
                    LENGTH,
                    Duration.ofMillis(50),
                    0,
                    6)));
  }

  private static RunVerdict afterOneRate(boolean isMissed, LoadFinding.Audit audit) {
    LoadFinding load = SampleLoads.with(isMissed ? MISSED : HELD, Map.of("audit", audit));
    RunVerdict verdict = new RunVerdict();
    new RateExperiment()
        .judge(
            new RunData(
                RUN, findings(List.of(cluster(0, new OfferedRate(2_000, false, load)))), null),
            verdict);
    return verdict;
  }

  /**
   * Returns a load that sustained its rate, with a median latency that changes by this factor from
   * each time slice to the next.
   */
  private static LoadFinding drifting(double factor) {
    List<Slices.Slice> parts =
        IntStream.range(0, 5)
            .mapToObj(i -> new Slices.Slice(600, Math.round(1e6 * Math.pow(factor, i)), List.of()))
            .toList();
    return SampleLoads.with(HELD, Map.of("unsteady", true, "slices", new Slices(0, parts, null)));
  }

  /** Returns the findings of six clusters that sustain the lowest rate but not the highest. */
  private static List<RateFinding> clusters(IntFunction<LoadFinding> middle) {
    List<RateFinding> found = new ArrayList<>();
    for (int fork = 0; fork < 6; fork++) {
      found.add(
          cluster(
              fork,
              new OfferedRate(2_000, false, HELD),
              new OfferedRate(5_000, false, middle.apply(fork)),
              new OfferedRate(10_000, false, MISSED)));
    }
    return found;
  }

  private static RateFinding cluster(int fork, OfferedRate... offeredRates) {
    return new RateFinding(CELL.name(), fork, List.of(offeredRates), null);
  }

  private static Figure median(List<RateFinding> found) {
    return Objects.requireNonNull(SustainedRate.medians(RUN, findings(found)).get(CELL.name()));
  }

  private static Figure heldByAll(List<RateFinding> found) {
    return RateTable.of(RUN, findings(found)).sustained().get(0).rate();
  }

  private static Findings findings(List<RateFinding> found) {
    return new Findings(List.of(), List.of(), List.of(), List.of(), List.of(), found, true);
  }
}
