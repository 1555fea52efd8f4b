package io.rvi.bench.internal.engine.survey;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Measures through a real proxy on loopback. */
final class LinkOverheadTest {
  /** An echo that bypassed the delay in either direction would give a negative overhead. */
  @Test
  void shouldMeasureThroughALinkThatIsDelayedBothWays() throws Exception {
    assertThat(LinkOverhead.measure().medianUs()).isPositive();
  }
}
