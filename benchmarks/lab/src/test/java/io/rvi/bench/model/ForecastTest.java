package io.rvi.bench.model;

import static io.rvi.bench.model.Scenarios.HOUR;
import static io.rvi.bench.model.Scenarios.YEAR;
import static io.rvi.bench.model.Scenarios.custom;
import static io.rvi.bench.model.Scenarios.isr;
import static io.rvi.bench.model.Scenarios.raft;
import static io.rvi.bench.model.Scenarios.usual;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.data.Percentage.withPercentage;

import io.rvi.bench.model.Scenario.Failures;
import io.rvi.spi.SettingException;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares forecasts with exhaustive enumeration, and with closed-form results for special cases.
 */
@Tag("slow")
final class ForecastTest {
  private static final Percentage EXACT = withPercentage(1e-6);

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 7, 9})
  void shouldReduceToRaftWithMajoritiesAndNoWitnesses(int n) {
    Outlook released = Outlook.of(Scenarios.with(usual(3), 1), Protocol.MAJORITY, n);

    Forecast forecast = custom(usual(3), n, 0, n / 2 + 1, n / 2 + 1);

    assertThat(forecast.availability().independent())
        .isCloseTo(released.availability().independent(), EXACT);
    assertThat(forecast.availability().total()).isCloseTo(released.availability().total(), EXACT);
    assertThat(forecast.tolerance()).isEqualTo(released.tolerance());
    assertThat(forecast.cost()).isEqualTo(released.cost());
    assertThat(forecast)
        .usingRecursiveComparison()
        .ignoringFields("design", "modelOnly", "bounds")
        .isEqualTo(raft(usual(3), n));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5, 9})
  void shouldWaitForTheLastInSyncReplicaIfZooKeeperNeverFails(int n) {
    assertThat(FailureChain.ofIsr(n, n, 1, 0).unavailability(usual(3)))
        .isCloseTo(new Availability(0.99e-3, 1).inSyncSet(n, 1), EXACT);
  }

  @ParameterizedTest
  @CsvSource({"3, 1", "3, 2", "5, 1", "5, 3", "9, 1"})
  void shouldMakeIsrAMajorityProtocolIfEveryReplicaRunsZooKeeper(int n, int m) {
    Forecast isr = isr(usual(n), n, m, true);
    Forecast raft = raft(usual(n), n);

    assertThat(isr.machines()).isEqualTo(n);
    assertThat(isr.machineFailuresTolerated()).isEqualTo(raft.machineFailuresTolerated());
    assertThat(isr.availability().independent())
        .isCloseTo(raft.availability().independent(), EXACT);
    assertThat(isr.durability().yearlyLossIndependent())
        .isCloseTo(raft.durability().yearlyLossIndependent(), EXACT);
  }

  @Test
  void shouldLoseLittleToOutagesOfADedicatedZooKeeper() {
    double x = new Availability(0.99e-3, 1).nodeDown();
    double crashesPerRepair = 3 * (0.99e-3 + 1 / 720.0 - 1e-3);
    // An outage of two ZooKeeper servers lasts half a repair time on average. If a replica crashes
    // during that outage, writes stall until it ends, on average half a repair time later.
    double stalled = 3 * x * x * crashesPerRepair / 2;
    // Once all replicas are down, the log is offline until the replica that failed last returns.
    double offline = 3 * x * x * x;

    assertThat(isr(usual(3), 3, 1, false).availability().independent())
        .isCloseTo(stalled + offline, withPercentage(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 5})
  void shouldLoseRecordsOnlyWithEveryDiskIfMachinesNeverFail(int n) {
    Failures failures = new Failures(1e40, HOUR, 0, HOUR, 1e40, 1, 1, 3, YEAR, 6 * HOUR, 30);
    double meanTime = Durability.meanTimeToLoss(n, 1 / YEAR, 1 / (6 * HOUR));

    assertThat(isr(failures, n, 1, false).durability().yearlyLoss())
        .isCloseTo(-Math.expm1(-YEAR / meanTime), EXACT);
  }

  @ParameterizedTest
  @CsvSource({"2, 1, 1", "3, 1, 3", "3, 2, 3", "4, 1, 1"})
  void shouldChangeTheLossLittleByLeavingOutDedicatedServers(int n, int m, int servers) {
    double exact = FailureChain.ofIsr(n + servers, n, m, servers).lossRate(usual(servers));

    assertThat(isr(usual(servers), n, m, false).durability().yearlyLossIndependent())
        .isCloseTo(exact * YEAR, withPercentage(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 7})
  void shouldApproximateTheLossOfEightColocatedReplicas(int servers) {
    double exact = FailureChain.ofIsr(8, 8, 1, servers).lossRate(usual(servers)) * YEAR;

    assertThat(isr(usual(servers), 8, 1, true).durability().yearlyLossIndependent())
        .isBetween(exact / 15, exact * 15);
  }

  @Test
  void shouldMakeEveryAddedReplicaSaferAtOneInSyncReplica() {
    double[] losses =
        IntStream.rangeClosed(1, 6)
            .mapToDouble(n -> isr(usual(3), n, 1, false).durability().yearlyLossIndependent())
            .toArray();

    assertThat(losses[0]).isCloseTo(0.0196, withPercentage(0.1));
    // Each of the two replicas holds the only copy for 0.1 % of the time, and its disk fails 0.0198
    // times a year.
    assertThat(losses[1]).isCloseTo(2 * (0.99e-3 + 0.0198 * 6 / 8_766) * 0.0198, withPercentage(1));
    for (int i = 1; i < losses.length; i++) {
      assertThat(losses[i]).isPositive().isLessThan(losses[i - 1] / 100);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, true", "5, true", "1, false", "3, false", "5, false"})
  void shouldStayWithinTheBounds(int servers, boolean isColocated) {
    for (int n = 1; n <= 5; n++) {
      for (int m = 1; m <= n; m++) {
        Forecast forecast = isr(usual(servers), n, m, isColocated);
        Forecast.Bounds bounds = Objects.requireNonNull(forecast.bounds());

        assertThat(forecast.availability().minutesPerYear())
            .as("n=%d m=%d", n, m)
            .isLessThanOrEqualTo(Objects.requireNonNull(bounds.minutesPerYear()) * (1 + 1e-9));
        // The bound assumes that a disk can be rebuilt even while the replica to copy from is down.
        // The forecast therefore exceeds the bound slightly, but only at m = n.
        assertThat(forecast.durability().yearlyLoss())
            .as("n=%d m=%d", n, m)
            .isLessThanOrEqualTo(bounds.yearlyLoss() * (m == n ? 1.0001 : 1));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldCountTheMachineFailuresThatIsrTolerates(boolean isColocated) {
    for (int n = 1; n <= 4; n++) {
      for (int m = 1; m <= n; m++) {
        for (int servers = 1; servers <= 5; servers++) {
          int[] sizes = {n, m, servers};
          Supplier<SimulatedCluster> cluster =
              () -> SimulatedCluster.isr(sizes[0], sizes[1], sizes[2], isColocated);
          Forecast forecast = isr(usual(servers), n, m, isColocated);

          assertThat(forecast.machines()).isEqualTo(cluster.get().machines);
          assertThat(forecast.machineFailuresTolerated())
              .as("n=%d m=%d servers=%d", n, m, servers)
              .isEqualTo(crashesTolerated(cluster));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void shouldCountTheFailuresThatQuorumsTolerate(int n) {
    for (int witnesses = 0; witnesses < n; witnesses++) {
      for (int write = 1; write <= n; write++) {
        for (int election = n + 1 - write; election <= n; election++) {
          Quorums q = new Quorums(n, witnesses, write, election);
          Supplier<SimulatedCluster> cluster =
              () -> SimulatedCluster.quorums(n, q.witnesses(), q.write(), q.election());
          int fewest =
              IntStream.range(0, 1 << n)
                  .filter(down -> afterFailures(cluster, down).acceptsWrites())
                  .map(down -> lossesTolerated(() -> afterFailures(cluster, down)))
                  .min()
                  .orElseThrow();

          assertThat(q.tolerance().writesResume()).as("%s", q).isEqualTo(crashesTolerated(cluster));
          assertThat(q.tolerance().permanentLoss()).as("%s", q).isEqualTo(fewest);
          assertThat(q.tolerance().permanentLossFull())
              .as("%s", q)
              .isEqualTo(lossesTolerated(cluster));
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void shouldAcceptExactlyTheQuorumsThatIntersect(int n) {
    for (int write = 1; write <= n; write++) {
      for (int election = 1; election <= n; election++) {
        int votes = election;
        boolean intersect =
            subsets(n, write).allMatch(acks -> subsets(n, votes).allMatch(v -> (v & acks) != 0));
        Map<String, String> keys = Map.of("writeQuorum", "" + write, "electionQuorum", "" + votes);

        if (intersect) {
          assertThat(QuorumKeys.resolve(keys, n)).contains(new Quorums(n, 0, write, election));
        } else {
          assertThatThrownBy(() -> QuorumKeys.resolve(keys, n))
              .isInstanceOf(SettingException.class)
              .hasMessageContaining("need not intersect");
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "writeQuorum, 2, 5, 2, 4",
    "electionQuorum, 2, 5, 4, 2",
    "writeQuorum, majority, 4, 3, 2",
    "witnesses, 1, 4, 3, 3"
  })
  void shouldDeriveTheSizesThatAreLeftOut(String key, String text, int n, int write, int election) {
    Quorums quorums = QuorumKeys.resolve(Map.of(key, text), n).orElseThrow();

    assertThat(quorums.write()).isEqualTo(write);
    assertThat(quorums.election()).isEqualTo(election);
  }

  @ParameterizedTest
  @CsvSource({"1e-6, 1e12, 0", "1e12, 1e-6, 0", "1, 1, 1", "1e-6, 1e-6, 0.5"})
  void shouldGiveProbabilitiesAtExtremeRates(double mttf, double mttr, double commonShare) {
    Failures failures = new Failures(mttf, mttr, commonShare, 1, 1e6, 1, 1, 5, mttf, mttr, 1);

    Forecast forecast = isr(failures, 9, 2, false);

    assertThat(forecast.availability().independent()).isBetween(0.0, 1.0);
    assertThat(forecast.durability().yearlyLoss()).isBetween(0.0, 1.0);
  }

  private static int crashesTolerated(Supplier<SimulatedCluster> start) {
    return tolerated(start, SimulatedCluster::fail, SimulatedCluster::acceptsWrites);
  }

  private static int lossesTolerated(Supplier<SimulatedCluster> start) {
    return tolerated(start, SimulatedCluster::loseDisk, cluster -> !cluster.hasLostRecords());
  }

  /**
   * Returns the number of faults that a cluster tolerates, which is one less than the size of the
   * smallest set of faults that breaks it. Faults are injected from the last machine to the first.
   * This is the worst order, because dedicated ZooKeeper servers fail first and the leader last.
   */
  private static int tolerated(
      Supplier<SimulatedCluster> start,
      ObjIntConsumer<SimulatedCluster> fault,
      Predicate<SimulatedCluster> survives) {
    return IntStream.range(0, 1 << start.get().machines)
            .filter(set -> !survives.test(after(start, fault, set)))
            .map(Integer::bitCount)
            .min()
            .orElseThrow()
        - 1;
  }

  private static SimulatedCluster afterFailures(Supplier<SimulatedCluster> start, int set) {
    return after(start, SimulatedCluster::fail, set);
  }

  private static SimulatedCluster after(
      Supplier<SimulatedCluster> start, ObjIntConsumer<SimulatedCluster> fault, int set) {
    SimulatedCluster cluster = start.get();
    for (int machine = cluster.machines - 1; machine >= 0; machine--) {
      if ((set >> machine & 1) == 1) {
        fault.accept(cluster, machine);
      }
    }
    return cluster;
  }

  private static IntStream subsets(int n, int size) {
    return IntStream.range(0, 1 << n).filter(set -> Integer.bitCount(set) == size);
  }
}
