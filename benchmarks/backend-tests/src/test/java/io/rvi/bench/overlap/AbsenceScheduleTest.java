package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.NodeId;
import io.rvi.bench.host.Party;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the properties that the fault campaign relies on in absence rounds, during which one node
 * is down for a long time.
 */
final class AbsenceScheduleTest {
  @Test
  void shouldDependOnlyOnTheSeed() {
    assertThat(AbsenceSchedule.generate(1, 5, true, true))
        .isEqualTo(AbsenceSchedule.generate(1, 10, true, true).subList(0, 2))
        .isNotEqualTo(AbsenceSchedule.generate(2, 5, true, true))
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "4, 1", "5, 2", "10, 3"})
  void shouldFollowEveryFourthRound(int rounds, int absences) {
    assertThat(AbsenceSchedule.generate(1, rounds, true, true)).hasSize(absences);
  }

  @Test
  void shouldCheckEveryKindInTheFirstAbsenceWhateverTheSeed() {
    for (long seed = -5; seed < 50; seed++) {
      List<Step> round = AbsenceSchedule.generate(seed, 1, true, true).get(0);

      assertThat(steps(round, Step.Check.class).map(check -> check.outage().kind()))
          .contains("Absence", "FullDisk", "HungDisk", "PowerLoss", "SlowLinks")
          .contains("Cut ONE_WAY", "Cut OUTBOUND_REFUSED")
          .containsAnyOf("Stop", "Kill");
    }
  }

  @Test
  void shouldLeaveOutDisksWithoutVolumesAndZooKeeperWithoutOne() {
    for (List<Step> round : AbsenceSchedule.generate(1, 600, false, false)) {
      assertThat(faults(round, Fault.DiskOutage.class)).isEmpty();
      assertThat(faults(round, Fault.Cut.class).flatMap(cut -> cut.resources().stream()))
          .noneMatch(link -> link.contains(Party.zooKeeper(1)));
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void shouldLeaveAQuorumAtEveryCheckAndHealEveryOutage(boolean zooKeeper, boolean volumes) {
    for (List<Step> round : AbsenceSchedule.generate(1, 600, zooKeeper, volumes)) {
      Quorums quorums = new Quorums(zooKeeper);
      for (int partition = 0; partition < Layout.PARTITIONS; partition++) {
        quorums.placed(partition, placement(round).get(partition));
      }
      List<Fault.Outage> active = new ArrayList<>();
      for (Step step : round) {
        if (step instanceof Step.Inject inject && inject.fault() instanceof Fault.Outage outage) {
          active.add(outage);
          if (outage instanceof Fault.StorageFault damage) {
            quorums.damaged(damage.node());
          }
        } else if (step instanceof Step.Heal heal) {
          assertThat(active.remove(heal.outage())).isTrue();
        } else if (step instanceof Step.Check) {
          assertThat(active).isNotEmpty();
          assertThat(quorums.partitions(active)).contains(0, 1);
        } else if (step instanceof Step.Settle) {
          assertThat(active).allMatch(Fault.Absence.class::isInstance);
          quorums.repaired();
        } else if (step instanceof Step.Lead lead) {
          assertThat(placement(round).get(lead.partition())).contains(lead.node());
        }
        assertThat(active.stream().flatMap(outage -> outage.resources().stream()))
            .doesNotHaveDuplicates();
      }
      assertThat(active).isEmpty();
    }
  }

  @Test
  void shouldNeedTheReturnedNodeBesideOneThatWasNeverRestarted() {
    for (List<Step> round : AbsenceSchedule.generate(1, 600, true, true)) {
      Fault.Absence absence = faults(round, Fault.Absence.class).findFirst().orElseThrow();
      int check = round.lastIndexOf(new Step.Check(absence, false));
      Fault.Kill kill = (Fault.Kill) ((Step.Heal) round.get(check + 1)).outage();
      Set<NodeId> survivors = new HashSet<>(placement(round).get(2));
      survivors.remove(kill.node());

      assertThat(absence.seconds()).isGreaterThanOrEqualTo(50);
      assertThat(round.indexOf(new Step.Heal(absence))).isBetween(0, check);
      assertThat(survivors).hasSize(2).contains(absence.node());
      faults(round, Fault.NodeOutage.class)
          .filter(outage -> !(outage instanceof Fault.Pause))
          .forEach(outage -> survivors.remove(outage.node()));
      assertThat(survivors).hasSize(1);
    }
  }

  private static List<List<NodeId>> placement(List<Step> round) {
    return ((Step.Place) round.get(0)).replicas();
  }

  private static <T extends Fault> Stream<T> faults(List<Step> round, Class<T> kind) {
    return steps(round, Step.Inject.class)
        .map(Step.Inject::fault)
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  private static <T extends Step> Stream<T> steps(List<Step> round, Class<T> kind) {
    return round.stream().filter(kind::isInstance).map(kind::cast);
  }
}
