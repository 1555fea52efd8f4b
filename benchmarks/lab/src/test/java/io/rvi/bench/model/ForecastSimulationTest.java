package io.rvi.bench.model;

import static io.rvi.bench.model.Scenarios.HOUR;
import static io.rvi.bench.model.Scenarios.YEAR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import io.rvi.bench.model.Scenario.Delays;
import io.rvi.bench.model.Scenario.Failures;
import io.rvi.bench.model.Scenario.Load;
import io.rvi.bench.model.Scenario.Persistence;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares forecasts with seeded Monte Carlo runs, at failure rates that are high enough to sample.
 */
@Tag("slow")
final class ForecastSimulationTest {
  private static final int EVENTS = 400_000;
  private static final int LOSSES = 10_000;

  private final SplittableRandom random = new SplittableRandom(1);

  /**
   * Returns failure rates at which a machine is down a quarter of the time, and has two brief
   * crashes for each long failure.
   */
  private static Failures frequent(int servers) {
    return new Failures(3 * YEAR, YEAR, 0, HOUR, YEAR, 1, 1, servers, 3 * YEAR, 2 * YEAR, 30);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, 3, false", "2, 1, 1, false", "3, 1, 3, false", "3, 2, 3, false", "5, 3, 2, false",
    "4, 2, 5, false", "1, 1, 3, true", "2, 1, 3, true", "3, 1, 3, true", "5, 2, 3, true",
    "3, 2, 5, true", "5, 4, 3, true"
  })
  void shouldMatchTheDowntimeOfIsr(int n, int m, int servers, boolean isColocated) {
    Failures failures = frequent(servers);

    assertThat(Scenarios.isr(failures, n, m, isColocated).availability().independent())
        .isCloseTo(
            downtime(SimulatedCluster.isr(n, m, servers, isColocated), failures),
            withPercentage(3));
  }

  @ParameterizedTest
  @CsvSource({
    "3, 0, 2, 2",
    "3, 0, 1, 3",
    "4, 0, 2, 3",
    "5, 0, 2, 4",
    "5, 0, 4, 2",
    "3, 1, 2, 2",
    "3, 2, 2, 2",
    "5, 3, 3, 3",
    "5, 2, 2, 4"
  })
  void shouldMatchTheDowntimeOfQuorums(int n, int witnesses, int write, int election) {
    Failures failures = frequent(1);

    assertThat(
            Scenarios.custom(failures, n, witnesses, write, election).availability().independent())
        .isCloseTo(
            downtime(SimulatedCluster.quorums(n, witnesses, write, election), failures),
            withPercentage(3));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, 1, 1",
    "3, 0, 2, 2",
    "3, 0, 1, 3",
    "4, 0, 2, 3",
    "4, 0, 3, 2",
    "3, 1, 2, 2",
    "5, 3, 3, 3",
    "4, 1, 2, 3"
  })
  void shouldMatchTheLossRateOfQuorums(int n, int witnesses, int write, int election) {
    Failures failures = frequent(1);

    assertThat(lossRate(Scenarios.custom(failures, n, witnesses, write, election)))
        .isCloseTo(
            lossRate(() -> SimulatedCluster.quorums(n, witnesses, write, election), failures),
            withPercentage(3));
  }

  /**
   * The loss model assumes that dedicated ZooKeeper servers never fail, and so does this
   * simulation.
   */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "3, 1", "3, 2", "3, 3", "4, 2"})
  void shouldMatchTheLossRateOfIsr(int n, int m) {
    Failures failures = frequent(1);
    double time = 0;
    for (int i = 0; i < LOSSES; i++) {
      time += timeToLoss(SimulatedCluster.isr(n, m, 1, false), n, failures);
    }

    assertThat(lossRate(Scenarios.isr(failures, n, m, false)))
        .isCloseTo(LOSSES / time, withPercentage(3));
  }

  @ParameterizedTest
  @CsvSource({"2, 1, 3", "3, 1, 3", "3, 1, 1", "4, 1, 3", "4, 3, 3"})
  void shouldMatchTheLossRateOfIsrWithColocatedZooKeeper(int n, int m, int servers) {
    Failures failures = frequent(servers);

    assertThat(lossRate(Scenarios.isr(failures, n, m, true)))
        .isCloseTo(
            lossRate(() -> SimulatedCluster.isr(n, m, servers, true), failures), withPercentage(3));
  }

  @Test
  void shouldMatchTheShareOfYearsWithALoss() {
    Failures failures =
        new Failures(YEAR / 8, YEAR / 100, 0.1, HOUR, YEAR, 1, 1, 1, YEAR, YEAR / 100, 30);
    int years = 30_000;
    int lost = 0;
    for (int i = 0; i < years; i++) {
      double common = exponential(failures.commonShare() / failures.diskMttf());
      double independent = timeToLoss(SimulatedCluster.isr(2, 1, 1, false), 2, failures, YEAR);
      lost += Math.min(common, independent) < YEAR ? 1 : 0;
    }

    assertThat(Scenarios.isr(failures, 2, 1, false).durability().yearlyLoss())
        .isCloseTo((double) lost / years, withPercentage(3));
  }

  @ParameterizedTest
  @CsvSource({"5, 1", "5, 2", "5, 4", "7, 3"})
  void shouldMatchTheLatencyOfAWriteQuorum(int n, int write) {
    Delays delays =
        new Delays(
            1e-9,
            1e-9,
            DelayDistribution.logNormal(2e-3, 0.6),
            1e9,
            DelayDistribution.logNormal(1e-3, 0.4),
            false);
    Load load = new Load(1e-3, 1, Persistence.EACH);
    double[] commitsMs = new double[100_000];
    for (int i = 0; i < commitsMs.length; i++) {
      double[] acks = new double[n - 1];
      Arrays.setAll(acks, follower -> logNormal(2, 0.6) + logNormal(1, 0.4));
      Arrays.sort(acks);
      commitsMs[i] = Math.max(logNormal(1, 0.4), write == 1 ? 0 : acks[write - 2]);
    }
    Arrays.sort(commitsMs);

    Scenario scenario = new Scenario(Optional.of(1), load, delays, Scenarios.usual(3));
    Outlook.Latency latency = Forecast.of(scenario, new Quorums(n, 0, write, n)).latency();

    assertThat(latency.p50Ms()).isCloseTo(commitsMs[50_000], withPercentage(2));
    assertThat(latency.p99Ms()).isCloseTo(commitsMs[99_000], withPercentage(2));
  }

  private double downtime(SimulatedCluster cluster, Failures failures) {
    double[] rates = {1 / failures.mttf(), 1 / failures.mttr(), restarts(cluster, failures), 0, 0};
    // Events occur at a constant total rate, so the fraction of events that find the log down
    // equals the fraction of time that it is down.
    int down = 0;
    for (int i = 0; i < EVENTS; i++) {
      step(cluster, random.nextInt(cluster.machines), rates);
      down += cluster.acceptsWrites() ? 0 : 1;
    }
    return (double) down / EVENTS;
  }

  private double lossRate(Supplier<SimulatedCluster> healthy, Failures failures) {
    double time = 0;
    for (int i = 0; i < LOSSES; i++) {
      SimulatedCluster cluster = healthy.get();
      time += timeToLoss(cluster, cluster.machines, failures);
    }
    return LOSSES / time;
  }

  private static double lossRate(Forecast forecast) {
    return -Math.log1p(-forecast.durability().yearlyLossIndependent()) / YEAR;
  }

  private double timeToLoss(SimulatedCluster cluster, int failing, Failures failures) {
    return timeToLoss(cluster, failing, failures, 1e6 * YEAR);
  }

  /**
   * Simulates the time until a record is lost. Only the first {@code failing} machines can fail.
   */
  private double timeToLoss(
      SimulatedCluster cluster, int failing, Failures failures, double limit) {
    double share = 1 - failures.commonShare();
    double[] rates = {
      share / failures.mttf(),
      1 / failures.mttr(),
      restarts(cluster, failures),
      share / failures.diskMttf(),
      1 / failures.diskRepair()
    };
    double total = failing * Arrays.stream(rates).sum();
    double time = 0;
    while (time < limit && !cluster.hasLostRecords()) {
      time += exponential(total);
      step(cluster, random.nextInt(failing), rates);
    }
    return time;
  }

  /**
   * Applies a random event to a machine: a failure, repair, restart, disk loss or rebuild, chosen
   * in proportion to its rate. An event that is impossible in the machine's current state has no
   * effect.
   */
  private void step(SimulatedCluster cluster, int machine, double[] rates) {
    double draw = random.nextDouble(rates[0] + rates[1] + rates[2] + rates[3] + rates[4]);
    int event = 0;
    for (; event < 4 && draw >= rates[event]; event++) {
      draw -= rates[event];
    }
    boolean isUp = cluster.isUp(machine);
    boolean isWiped = cluster.isWiped(machine);
    if (event == 0 && isUp) {
      cluster.fail(machine);
    } else if (event == (isWiped ? 4 : 1) && !isUp) {
      cluster.repair(machine);
    } else if (event == 2 && isUp) {
      cluster.restartReplica(machine);
    } else if (event == 3) {
      cluster.loseDisk(machine);
    }
  }

  /**
   * Returns the rate of brief crashes, or zero for a quorum protocol. Under such a protocol, brief
   * crashes cause only failovers, which are not simulated.
   */
  private static double restarts(SimulatedCluster cluster, Failures failures) {
    double rate = 1 / failures.crashInterval() - 1 / failures.mttf();
    return cluster.hasZooKeeper() ? Math.max(0, rate) : 0;
  }

  private double exponential(double rate) {
    return random.nextExponential() / rate;
  }

  private double logNormal(double median, double sigma) {
    return median * Math.exp(sigma * random.nextGaussian());
  }
}
