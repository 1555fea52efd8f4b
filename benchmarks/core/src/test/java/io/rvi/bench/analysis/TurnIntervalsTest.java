package io.rvi.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.Slices.Slice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts how often the intervals of simulated runs contain the truth. */
@Tag("slow")
final class TurnIntervalsTest {
  private static final int RUNS = 200;

  /** A true coverage of 95% falls below this in one of 40 sets of runs. */
  private static final int COVERED_MIN = 184;

  private static final int TURNS_MIN = 20;
  private static final int TURNS_MAX = 150;

  /** Stopping is tried less often than in a fork, which keeps the test short. */
  private static final int TURNS_PER_LOOK = 5;

  private final Random random = new Random(1);

  @Test
  void shouldCoverTheP99AndTheMedianOfUsualForks() {
    shouldCoverTheP99AndTheMedianOfForksThatStopWhenTheyKnowTheirTail(2, 0.04, 0.07, 0.05, 2, 160);
  }

  @ParameterizedTest
  @CsvSource({
    // forks, their deviation, that of turns, turns with a stall, limit over p99, useful runs
    "2, 0.02, 0.07, 0,    1, 190",
    "2, 0.04, 0.07, 0.2,  2, 0",
    "2, 0.1,  0.05, 0,    1, 100",
    "2, 0.2,  0.18, 0.1,  3, 150",
    "3, 0.2,  0.18, 0,    1, 0"
  })
  @Tag("thorough")
  void shouldCoverTheP99AndTheMedianOfForksThatStopWhenTheyKnowTheirTail(
      int forks, double ofForks, double ofTurns, double stalls, double limitFactor, int usefulMin) {
    SimulatedDesign design = new SimulatedDesign(ofForks, ofTurns, stalls);
    long p99Ns = design.p99Ns();
    long limitNs = Math.round(limitFactor * p99Ns);
    int tails = 0;
    int medians = 0;
    int useful = 0;
    for (int run = 0; run < RUNS; run++) {
      List<List<Slice>> turns =
          Stream.generate(() -> untilKnown(design, limitNs)).limit(forks).toList();
      TailOfTurns.Bounds p99 = new TailOfTurns(turns).bounds();
      List<double[]> logs = turns.stream().map(ForkSpread::logMedians).toList();
      tails += p99.lowNs() <= p99Ns && p99Ns <= p99.highNs() ? 1 : 0;
      medians += covers(ForkSpread.MEDIAN, logs, Math.log(SimulatedDesign.MEDIAN_NS)) ? 1 : 0;
      useful += isUseful(p99, limitNs) ? 1 : 0;
    }

    assertThat(tails).isGreaterThanOrEqualTo(COVERED_MIN);
    assertThat(medians).isGreaterThanOrEqualTo(COVERED_MIN);
    assertThat(useful).isGreaterThanOrEqualTo(usefulMin);
  }

  @ParameterizedTest
  @CsvSource({"0, 0.07", "0.03, 0.07", "0.05, 0.15"})
  void shouldCoverTheRatioOfDesignsWithDifferentNumbersOfTurns(double ofForks, double ofTurns) {
    SimulatedDesign design = new SimulatedDesign(ofForks, ofTurns, 0.05);
    int covered = 0;
    for (int run = 0; run < RUNS; run++) {
      List<double[]> logs =
          List.of(
              ForkSpread.logRatios(turns(design, 20), turns(design, 40)),
              ForkSpread.logRatios(turns(design, 60), turns(design, 50)));
      covered += covers(ForkSpread.RATIO, logs, 0) ? 1 : 0;
    }

    assertThat(covered).isGreaterThanOrEqualTo(COVERED_MIN);
  }

  private List<Slice> turns(SimulatedDesign design, int count) {
    return design.turns(random).limit(count).toList();
  }

  private List<Slice> untilKnown(SimulatedDesign design, long limitNs) {
    Iterator<Slice> endless = design.turns(random).iterator();
    List<Slice> turns = new ArrayList<>();
    while (turns.size() < TURNS_MIN
        || turns.size() % TURNS_PER_LOOK != 0
        || (turns.size() < TURNS_MAX && !TailOfTurns.isKnown(turns, Duration.ofNanos(limitNs)))) {
      turns.add(endless.next());
    }
    return turns;
  }

  private static boolean covers(ForkSpread spread, List<double[]> turns, double truth) {
    double[] forks = turns.stream().mapToDouble(logs -> StatUtils.percentile(logs, 50)).toArray();
    return Math.abs(Arrays.stream(forks).average().orElseThrow() - truth)
        <= spread.margin(forks, turns);
  }

  private static boolean isUseful(TailOfTurns.Bounds p99, long limitNs) {
    return p99.lowNs() > limitNs
        || p99.highNs() <= limitNs
        || (p99.lowNs() >= 0.75 * p99.valueNs() && p99.highNs() <= 1.25 * p99.valueNs());
  }
}
