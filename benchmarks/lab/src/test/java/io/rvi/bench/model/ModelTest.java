package io.rvi.bench.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.DoubleStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ModelTest {
  private static final Percentage ROUNDING = Percentage.withPercentage(0.01);

  /** The fdatasync time of a cloud disk in microseconds, taken from published fio percentiles. */
  private static final DelayDistribution FSYNC =
      DelayDistribution.ofQuantiles(
          new double[] {
            0, .03, .05, .10, .20, .30, .40, .50, .60, .70, .80, .90, .95, .99, .995, .999
          },
          new double[] {
            534, 553, 578, 594, 627, 709, 750, 783, 1549, 1729, 1991, 2180, 2278, 2376, 9634, 15795
          });

  @ParameterizedTest
  @CsvSource({
    "0.5, 3, .707107, .292893",
    "0.5, 5, .840896, .385728",
    "0.99, 3, .994987, .900000",
    "0.99, 4, .996655, .941097",
    "0.99, 5, .997491, .859132",
    "0.99, 7, .998326, .826930",
    "0.999, 3, .999500, .968377",
    "0.999, 5, .999750, .935962"
  })
  void shouldMapQuantilesOfTheWaitToThoseOfAFollower(
      double p, int n, double inSync, double majority) {
    assertThat(AckWait.inSyncSet(n).cdf(inSync)).isCloseTo(p, within(3e-6));
    assertThat(AckWait.majority(n).cdf(majority)).isCloseTo(p, within(3e-6));
  }

  @Test
  void shouldPredictFromSamples() {
    DelayDistribution follower = DelayDistribution.ofSamples(new double[] {10, 1, 3, 2, 4});

    assertThat(DoubleStream.of(0.1, 0.3, 0.5, 0.7, 0.9).map(follower::quantile))
        .containsExactly(1.0, 2.0, 3.0, 4.0, 10.0);
  }

  @ParameterizedTest
  @CsvSource({".707107, .6934", ".292893, .3606", ".994987, 2.3439", ".9, 1.0787"})
  void shouldGiveTheQuantilesOfALogNormalFollower(double share, double time) {
    assertThat(DelayDistribution.logNormal(0.5, 0.6).quantile(share)).isCloseTo(time, within(1e-4));
  }

  @ParameterizedTest
  @CsvSource({"0.5, 783", "0.55, 1166", "0.9999, 15795"})
  void shouldInterpolateBetweenQuantilesAndStopAtTheLast(double share, double time) {
    assertThat(FSYNC.quantile(share)).isCloseTo(time, within(1e-6));
  }

  @ParameterizedTest
  @CsvSource({"3, .0199, 1e-4", "5, .03940399, 3.97e-6"})
  void shouldPredictHowOftenAHiccupOfOneNodeShows(int n, double inSync, double majority) {
    assertThat(1 - AckWait.inSyncSet(n).cdf(0.99)).isCloseTo(inSync, within(5e-9));
    assertThat(1 - AckWait.majority(n).cdf(0.99)).isCloseTo(majority, within(5e-9));
  }

  @ParameterizedTest
  @CsvSource({"10000, 0.5, 50, 25", "15000, 0.75, 150, 75", "19000, 0.95, 950, 475"})
  void shouldPredictTheQueueAtTheLeader(
      double rate, double busy, double exponentialUs, double constantUs) {
    LeaderQueue leader = new LeaderQueue(50e-6);

    assertThat(leader.utilisation(rate)).isCloseTo(busy, within(1e-9));
    assertThat(leader.waitExponentialS(rate) * 1e6).isCloseTo(exponentialUs, within(1e-6));
    assertThat(leader.waitConstantS(rate) * 1e6).isCloseTo(constantUs, within(1e-6));
  }

  @Test
  void shouldRefuseARateAtWhichTheQueueGrows() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new LeaderQueue(50e-6).waitConstantS(20_000));
  }

  @ParameterizedTest
  @CsvSource({"40, 25000", "50, 20000", "70, 14286"})
  void shouldPredictTheRateOfMessagesThatALeaderCanBear(double serviceUs, double rateMax) {
    LeaderQueue leader = new LeaderQueue(serviceUs / 1e6);

    assertThat(leader.rateMax()).isCloseTo(rateMax, within(0.5));
  }

  @ParameterizedTest
  @CsvSource({"2, 1220703", "3, 610352", "5, 305176", "7, 203451"})
  void shouldPredictTheRateThatALinkCanBear(int n, double rateMax) {
    assertThat(LeaderQueue.linkRateMax(1_250e6, 1_024, n - 1)).isCloseTo(rateMax, within(1.0));
  }

  @ParameterizedTest
  @CsvSource({
    "2, 0, 1, 1, 0, 1, 0, 1",
    "3, 1, 1, 2, 0, 2, 1, 1",
    "4, 1, 2, 3, 0, 3, 2, 1",
    "5, 2, 2, 4, 0, 4, 3, 1",
    "7, 3, 3, 6, 0, 6, 5, 1"
  })
  void shouldTellResumingWritesFromLosingData(
      int n, int raftW, int raftL, int isrW, int isrL, int isrFull, int isr2W, int isr2L) {
    assertThat(Tolerance.ofMajority(n)).isEqualTo(new Tolerance(raftW, raftL, n - 1));
    assertThat(Tolerance.ofInSyncSet(n, 1)).isEqualTo(new Tolerance(isrW, isrL, isrFull));
    assertThat(Tolerance.ofInSyncSet(n, 2)).isEqualTo(new Tolerance(isr2W, isr2L, n - 1));
  }

  @ParameterizedTest
  @CsvSource({"4, 3, 1, 2", "5, 3, 2, 2", "7, 4, 3, 3"})
  void shouldTolerateTheSameWithAMajorityInSync(int n, int min, int writes, int losses) {
    assertThat(Tolerance.ofInSyncSet(n, min)).isEqualTo(new Tolerance(writes, losses, n - 1));
    assertThat(writes + losses).isEqualTo(n - 1);
  }

  @ParameterizedTest
  @CsvSource({"1, 1.5", "2, 1.667", "3, 1.75"})
  void shouldCompareCostsAtEqualTolerance(int crashes, double storage) {
    Cost majority = Cost.ofMajority(crashes);
    Cost inSync = Cost.ofInSyncSet(crashes);

    assertThat((double) majority.replicas() / inSync.replicas()).isCloseTo(storage, within(5e-4));
    assertThat(majority.egressCopies()).isEqualTo(2 * inSync.egressCopies());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 9.990010e-4, 3.00",
    "2, 1.9970e-3, 2.70",
    "3, 2.99201e-6, 5.52",
    "4, 5.98004e-6, 5.22",
    "5, 9.95513e-9, 8.00",
    "6, 1.98953e-8, 7.70",
    "7, 3.47768e-11, 10.46"
  })
  void shouldPredictTheAvailabilityOfAMajority(int n, double down, double nines) {
    double computed = new Availability(1e-3, 1).majority(n);

    assertThat(computed).isCloseTo(down, ROUNDING);
    assertThat(Availability.nines(computed)).isCloseTo(nines, within(5e-3));
  }

  @ParameterizedTest
  @CsvSource({"2, 1050.34", "3, 1.57368", "5, .005236"})
  void shouldGiveMinutesAYear(int n, double minutes) {
    double down = new Availability(1e-3, 1).majority(n);

    assertThat(Availability.minutesPerYear(down)).isCloseTo(minutes, ROUNDING);
  }

  @ParameterizedTest
  @CsvSource({"2, 1.995009e-6", "3, 2.990020e-9", "4, 3.98311e-12"})
  void shouldPredictTheAvailabilityOfTheLastInSyncMember(int n, double down) {
    assertThat(new Availability(1e-3, 1).inSyncSet(n, 1)).isCloseTo(down, ROUNDING);
  }

  @Test
  void shouldPredictOtherAvailabilities() {
    Availability nodes = new Availability(1e-3, 1);

    assertThat(nodes.belowOf(2, 3)).isCloseTo(2.99201e-6, ROUNDING);
    assertThat(Availability.inSeries(nodes.inSyncSet(2, 1), nodes.majority(3)))
        .isCloseTo(4.98702e-6, ROUNDING);
  }

  @Test
  void shouldFlattenAllDesignsByCorrelatedFailure() {
    Availability nodes = new Availability(1e-3, 1);
    Availability alone = nodes.independentPart(0.01);

    assertThat(nodes.withCommonCause(alone.majority(3), 0.01, 1)).isCloseTo(1.29324e-5, ROUNDING);
    assertThat(nodes.withCommonCause(alone.majority(5), 0.01, 1)).isCloseTo(1.00096e-5, ROUNDING);
    // If any surviving replica may be elected, ISR is down only when all replicas are down.
    assertThat(nodes.withCommonCause(alone.belowOf(1, 3), 0.01, 1)).isCloseTo(1.00009e-5, ROUNDING);
    assertThat(nodes.withCommonCause(alone.belowOf(1, 2), 0.01, 1)).isCloseTo(1.09781e-5, ROUNDING);
  }

  @ParameterizedTest
  @CsvSource({"2, 1.2539e-5, 4.90", "3, 1.8711e-5, 4.73", "5, 3.1057e-5, 4.51"})
  void shouldPredictWhatFailoversCost(int n, double down, double nines) {
    double crashRate = 1 / (30 * 86_400.0);

    double computed = Availability.inSyncFailovers(n, crashRate, 16.5, 16);

    assertThat(computed).isCloseTo(down, ROUNDING);
    assertThat(Availability.nines(computed)).isCloseTo(nines, within(5e-3));
    assertThat(Availability.majorityFailovers(crashRate, .1825))
        .isCloseTo(7.04e-8, Percentage.withPercentage(0.1));
    assertThat(Availability.majorityFailovers(crashRate, .30))
        .isCloseTo(1.16e-7, Percentage.withPercentage(0.3));
  }

  @ParameterizedTest
  @CsvSource({"3, 75, 255.4, 425", "5, 75, 218.8, 355", "3, 0, 292.2, 453", "5, 0, 255.1, 381"})
  void shouldSimulateTheLoopOfRatis(int n, double heartbeatMs, double meanMs, double p99Ms) {
    Detection.RatisLoop loop = new Detection.RatisLoop(150, 300, n, heartbeatMs);

    Detection.Simulated simulated = Detection.ofRatisLoop(loop, 200_000, 42);

    // The expected means are accurate to 1 ms. Those for a cluster under load (heartbeatMs = 0)
    // also assume that the last message arrived shortly before the crash, whereas in the simulation
    // it arrives at the instant of the crash.
    assertThat(simulated.meanMs()).isCloseTo(meanMs, within(2.0));
    assertThat(simulated.p99Ms()).isCloseTo(p99Ms, within(5.0));
  }

  @Test
  void shouldPredictTheMeanTimeToLoss() {
    assertThat(Durability.meanTimeToLoss(2, .001, 1)).isCloseTo(501_500, within(0.1));
    assertThat(Durability.meanTimeToLoss(3, .001, 1)).isCloseTo(334_501_833.3, within(10.0));
    double repairsPerYear = 8_766 / 6.0;
    assertThat(Durability.meanTimeToLoss(2, .02, repairsPerYear))
        .isCloseTo(1.826e6, Percentage.withPercentage(0.1));
    assertThat(Durability.meanTimeToLoss(3, .02, repairsPerYear))
        .isCloseTo(8.89e10, Percentage.withPercentage(0.2));
  }

  @Test
  void shouldPredictWhatAPowerLossTakes() {
    assertThat(Durability.unflushed(1_000, 120)).isEqualTo(60_000);
  }
}
