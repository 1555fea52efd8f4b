package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class CarriedRateTest {
  @Test
  void shouldKeepARateThatEveryDesignCarries() throws Exception {
    CarriedRate rate = new CarriedRate(1_000);
    rate.include(carrying(1_000));
    rate.include(carrying(50_000));

    assertThat(rate.lowered()).isEmpty();
  }

  @Test
  void shouldLowerTheRateForTheMostCostlyDesign() throws Exception {
    CarriedRate rate = new CarriedRate(1_000);
    rate.include(carrying(700));
    assertThat(rate.lowered()).hasValue(600);

    rate.include(carrying(270));
    rate.include(carrying(900));
    assertThat(rate.lowered()).hasValue(250);
  }

  @Test
  void shouldNotLowerTheRateForAPassingDisturbance() throws Exception {
    Deque<Double> pressures = new ArrayDeque<>(List.of(2.0, 1.5, 0.3));
    CarriedRate rate = new CarriedRate(1_000);
    rate.include(any -> pressures.remove());

    assertThat(rate.lowered()).isEmpty();
  }

  @Test
  void shouldNotChooseALowerRateForOneLuckyProbe() throws Exception {
    AtomicInteger probes = new AtomicInteger();
    CarriedRate rate = new CarriedRate(1_000);

    rate.include(
        tried -> carrying(probes.incrementAndGet() % 4 == 0 ? 500 : 250).pressureAt(tried));

    assertThat(rate.lowered()).hasValue(250);
  }

  @Test
  void shouldKeepTheRateIfNoLowerOneHelps() throws Exception {
    CarriedRate rate = new CarriedRate(1_000);
    rate.include(carrying(700));
    rate.include(carrying(9));
    rate.include(carrying(100));

    assertThat(rate.lowered()).isEmpty();
  }

  private static CarriedRate.Probe carrying(int most) {
    return rate -> CarriedRate.PRESSURE_MAX * ((double) rate / most);
  }
}
