package io.rvi.bench.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HeldDelayTest {
  private static final Delay DELAY = new Delay.Uniform(1_000, 1_000_000_000);

  private final SplittableRandom random = new SplittableRandom(3);
  private final HeldDelay held = new HeldDelay();

  @Test
  void shouldDelayThePiecesOfAMessageAlike() {
    long ns = held.ns(DELAY, random, 0);

    assertThat(held.ns(DELAY, random, 1)).isEqualTo(ns);
    assertThat(held.ns(DELAY, random, ns - 1)).isEqualTo(ns);
  }

  @Test
  void shouldDrawAgainOnceTheMessageIsThrough() {
    long ns = held.ns(DELAY, random, 0);

    assertThat(held.ns(DELAY, random, ns)).isNotEqualTo(ns);
  }

  @Test
  void shouldTakeAChangedLinkAtOnce() {
    assertThat(held.ns(DELAY, random, 0)).isPositive();

    assertThat(held.ns(Delay.NONE, random, 1)).isZero();
  }
}
