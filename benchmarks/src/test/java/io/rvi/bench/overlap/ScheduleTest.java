package io.rvi.bench.overlap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The properties of schedules that the campaign's verdict relies on. */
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
  void shouldUseEveryKindAndWipeOneNodePerRound() {
    for (List<Step> round : Schedule.generate(1, 1_000, true)) {
      assertThat(
              round.stream()
                  .filter(Step.Inject.class::isInstance)
                  .map(step -> ((Step.Inject) step).fault().getClass().getSimpleName()))
          .hasSize(Schedule.FAULTS_PER_ROUND)
          .contains("Kill", "Pause", "Cut", "Transfer", "Reassign")
          .containsOnlyOnce("Wipe");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-20, 0, 25})
  void shouldRejectACountThatFillsNoWholeRounds(int faults) {
    assertThatThrownBy(() -> Schedule.generate(1, faults, true))
        .hasMessageContaining("campaign.faults must be a positive multiple of 20");
  }
}
