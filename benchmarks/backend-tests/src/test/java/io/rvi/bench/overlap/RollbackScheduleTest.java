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

/**
 * Checks that the scenarios in which a node is restored from a backup contain every kind of fault,
 * and demand only what the backends promise.
 */
final class RollbackScheduleTest {
  private final List<Step> steps = RollbackSchedule.generate(1, 300, true, true);
  private final List<List<NodeId>> placement = ((Step.Place) steps.get(0)).replicas();
  private final NodeId owner = placement.get(0).get(0);
  private final NodeId restored = placement.get(0).get(1);

  @Test
  void shouldDependOnlyOnTheSeed() {
    List<Step> shorter = RollbackSchedule.generate(1, 5, true, true);

    assertThat(shorter)
        .isEqualTo(steps.subList(0, shorter.size()))
        .isNotEqualTo(RollbackSchedule.generate(2, 5, true, true));
  }

  @Test
  void shouldHaveEveryKindInSixScenesWhateverTheSeed() {
    for (long seed = -5; seed < 50; seed++) {
      List<Step> six = RollbackSchedule.generate(seed, 6, true, true);

      assertThat(outages(six).distinct().map(Fault.Outage::kind))
          .contains("Kill", "SlowLinks", "FullDisk", "Cut ONE_WAY")
          .filteredOn("Cut OUTBOUND_REFUSED"::equals)
          .hasSize(2);
    }
  }

  @Test
  void shouldLeaveOutDisksWithoutVolumes() {
    assertThat(outages(RollbackSchedule.generate(1, 300, true, false)))
        .isNotEmpty()
        .noneMatch(Fault.DiskOutage.class::isInstance);
  }

  @Test
  void shouldRunTheRestoredNodeOnlyWhileTheOwnerRuns() {
    Set<NodeId> down = new HashSet<>();
    Set<NodeId> starting = new HashSet<>();
    for (Step step : steps) {
      if (step instanceof Step.Inject inject && inject.fault() instanceof Fault.Kill kill) {
        down.add(kill.node());
      } else if (step instanceof Step.Heal heal && heal.outage() instanceof Fault.NodeOutage of) {
        down.remove(of.node());
        starting.add(of.node());
      } else if (step instanceof Step.AwaitRestarts) {
        starting.clear();
      }
      if (down.contains(owner) || starting.contains(owner) || step instanceof Step.Restore) {
        assertThat(down).contains(restored);
      }
    }
  }

  @Test
  void shouldLeaveAnIntactMajorityAndOneWayToConnectToTheOwner() {
    Quorums quorums = new Quorums(true);
    for (int partition = 0; partition < Layout.PARTITIONS; partition++) {
      quorums.placed(partition, placement.get(partition));
    }
    Set<Party> link = Set.of(Party.node(owner), Party.node(restored));
    List<Fault.Outage> active = new ArrayList<>();
    for (Step step : steps) {
      if (step instanceof Step.Inject inject) {
        active.add((Fault.Outage) inject.fault());
      } else if (step instanceof Step.Heal heal) {
        assertThat(active.remove(heal.outage())).isTrue();
      } else if (step instanceof Step.Restore) {
        quorums.damaged(restored);
      } else if (step instanceof Step.Check) {
        assertThat(quorums.partitions(active)).contains(2, 3);
      } else if (step instanceof Step.Settle) {
        assertThat(active).isEmpty();
        quorums.repaired();
      }
      assertThat(active)
          .filteredOn(outage -> outage.resources().contains(link))
          .hasSizeLessThan(2)
          .allMatch(cut -> ((Fault.Cut) cut).style() == Fault.Cut.Style.OUTBOUND_REFUSED);
    }
  }

  private static Stream<Fault.Outage> outages(List<Step> round) {
    return round.stream()
        .filter(Step.Inject.class::isInstance)
        .map(step -> (Fault.Outage) ((Step.Inject) step).fault());
  }
}
