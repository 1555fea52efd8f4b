package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the properties of schedules that the campaign's verdict relies on. */
final class ScheduleTest {
  @Test
  void shouldDependOnlyOnTheSeed() {
    assertThat(Schedule.generate(1, 60, true))
        .isEqualTo(Schedule.generate(1, 200, true).subList(0, 3))
        .isNotEqualTo(Schedule.generate(2, 60, true));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldOverlapEveryFaultAndHealEveryOutage(boolean zooKeeper) {
    for (List<Step> round : Schedule.generate(1, 10_000, zooKeeper)) {
      List<Fault.Outage> active = new ArrayList<>();
      for (int index = 0; index < round.size(); index++) {
        Step step = round.get(index);
        if (step instanceof Step.Inject inject && inject.fault() instanceof Fault.Outage outage) {
          active.add(outage);
        } else if (step instanceof Step.Heal heal) {
          assertThat(active.remove(heal.outage())).isTrue();
        }
        assertThat(active.isEmpty()).isEqualTo(index == round.size() - 1);
        assertThat(active).hasSizeLessThanOrEqualTo(Schedule.OUTAGES_MAX);
        assertThat(active.stream().flatMap(outage -> outage.resources().stream()))
            .doesNotHaveDuplicates();
      }
    }
  }

  @Test
  void shouldUseEveryKindAndDamageOneNodePerRound() {
    for (List<Step> round : Schedule.generate(1, 1_000, true)) {
      assertThat(
              round.stream()
                  .filter(Step.Inject.class::isInstance)
                  .map(step -> ((Step.Inject) step).fault().getClass().getSimpleName()))
          .hasSize(Schedule.FAULTS_PER_ROUND)
          .contains("Kill", "Pause", "Cut", "Transfer", "Reassign");
      assertThat(faults(List.of(round), Fault.StorageFault.class)).hasSize(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldUseEveryStorageFaultWhateverTheSeed(boolean zooKeeper) {
    for (long seed : LongStream.range(-5, 50).toArray()) {
      assertThat(faults(Schedule.generate(seed, 40, zooKeeper), Fault.StorageFault.class))
          .hasExactlyElementsOfTypes(Fault.Rollback.class, Fault.BitFlip.class);
      List<List<Step>> rounds = Schedule.generate(seed, 200, zooKeeper);
      assertThat(faults(rounds, Fault.Wipe.class)).hasSizeGreaterThanOrEqualTo(3);
      assertThat(faults(rounds, Fault.BitFlip.class)).hasSizeGreaterThanOrEqualTo(3);
      assertThat(faults(rounds, Fault.Rollback.class))
          .hasSizeGreaterThanOrEqualTo(3)
          .extracting(Fault.Rollback::leading)
          .contains(true, false);
    }
  }

  @Test
  void shouldKillRarelyBecauseRestartsDominateTheRunTime() {
    for (List<Step> round : Schedule.generate(1, 10_000, true)) {
      assertThat(faults(List.of(round), Fault.Kill.class)).hasSizeLessThanOrEqualTo(2);
    }
  }

  @Test
  void shouldFlipABitOnlyInARecoveredCluster() {
    for (List<Step> round : Schedule.generate(1, 10_000, true)) {
      assertThat(faults(List.of(round.subList(1, round.size())), Fault.BitFlip.class)).isEmpty();
    }
  }

  @Test
  void shouldBackUpSeveralFaultsBeforeARollbackAndRestartALeaderAtOnce() {
    for (List<Step> round : Schedule.generate(1, 10_000, true)) {
      for (Fault.Rollback rollback : faults(List.of(round), Fault.Rollback.class)) {
        int backup = round.indexOf(new Step.Backup(rollback.node()));
        int restart = round.indexOf(new Step.Heal(rollback));
        assertThat(backup).isPositive();
        assertThat(faults(List.of(round.subList(backup, restart)), Fault.class).indexOf(rollback))
            .isGreaterThanOrEqualTo(3);
        assertThat(round.get(restart - 1).equals(new Step.Inject(rollback, 0)))
            .isEqualTo(rollback.leading());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldKeepAllServersReachableOnceARolledBackNodeReturns(boolean zooKeeper) {
    for (List<Step> round : Schedule.generate(1, 10_000, zooKeeper)) {
      for (Fault.Rollback rollback : faults(List.of(round), Fault.Rollback.class)) {
        for (Step later : round.subList(round.indexOf(new Step.Heal(rollback)) + 1, round.size())) {
          assertThat(later instanceof Step.Heal heal && cutsOnlyProducers(heal.outage()))
              .as("%s after the return from %s", later, rollback)
              .isTrue();
        }
      }
    }
  }

  @Test
  void shouldCallAnOutageBriefByTheHoldsSinceItsOwnInjection() {
    Fault.Kill kill = new Fault.Kill(Layout.NODES.get(0));
    Fault.Pause pause = new Fault.Pause(Layout.NODES.get(1));
    List<Step> round =
        List.of(
            new Step.Inject(kill, 1),
            new Step.Inject(pause, 999),
            new Step.Heal(kill),
            new Step.Heal(pause));

    assertThat(Schedule.isBrief(round, 2)).isFalse();
    assertThat(Schedule.isBrief(round, 3)).isTrue();
  }

  private static boolean cutsOnlyProducers(Fault.Outage outage) {
    return outage instanceof Fault.Cut cut
        && (cut.from().equals(Layout.PRODUCERS) || cut.to().equals(Layout.PRODUCERS));
  }

  private static <T extends Fault> List<T> faults(List<List<Step>> rounds, Class<T> kind) {
    return rounds.stream()
        .flatMap(List::stream)
        .filter(Step.Inject.class::isInstance)
        .map(step -> ((Step.Inject) step).fault())
        .filter(kind::isInstance)
        .map(kind::cast)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {-20, 0, 25})
  void shouldRejectACountThatFillsNoWholeRounds(int faults) {
    assertThatThrownBy(() -> Schedule.generate(1, faults, true))
        .hasMessageContaining("campaign.faults must be a positive multiple of 20");
  }
}
