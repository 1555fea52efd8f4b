package io.rvi.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the measurement of link overhead, using a real proxy on the loopback interface. */
final class LinkOverheadTest {
  /** An echo that bypassed the delay in either direction would give a negative overhead. */
  @Test
  void shouldMeasureThroughALinkThatIsDelayedBothWays() throws Exception {
    assertThat(LinkOverhead.measure().medianUs()).isPositive();
  }
}
