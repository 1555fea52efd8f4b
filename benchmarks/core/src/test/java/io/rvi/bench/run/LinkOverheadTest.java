package io.rvi.bench.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.link.OwnDelay;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the measurement of link overhead, using a real proxy on the loopback interface. */
final class LinkOverheadTest {
  @AfterEach
  void forget() {
    OwnDelay.set(Duration.ZERO);
  }

  /** An echo that bypassed the delay in either direction would be faster than the waits. */
  @Test
  void shouldMeasureThroughALinkThatIsDelayedBothWaysAndKeepTheSubtraction() throws Exception {
    LinkOverhead measured = LinkOverhead.subtract(Optional.of("10ms"));

    assertThat(measured.askedUs()).isEqualTo(1_800);
    assertThat(measured.achievedUs()).isGreaterThan(1_800 - measured.subtractedUs());
    assertThat(measured.shortestUs()).isLessThanOrEqualTo(measured.achievedUs());
    assertThat(OwnDelay.eachWay().toNanos() / 500.0)
        .isPositive()
        .isCloseTo(measured.subtractedUs(), within(0.01));
  }

  @ParameterizedTest
  @CsvSource({
    "100, 60, 1500, 160",
    "100, -30, 1500, 70",
    "100, -150, 1500, 0",
    "100, 4000, 1500, 500",
    "100, 80, 20, 100",
    "100, 80, 150, 150"
  })
  void shouldCorrectWithinWhatAProxyCanNeed(
      double subtractedUs, double excessUs, double askedUs, double nextUs) {
    assertThat(LinkOverhead.corrected(subtractedUs, excessUs, askedUs, 100)).isEqualTo(nextUs);
  }

  @Test
  void shouldStoreWhatReportsAndAResumedRunRead() {
    String stored = RunFiles.write(new LinkOverhead(2, 300, 290, 180, 110));

    RunFiles.read(stored, LinkOverhead.class).apply();
    var environment = new RecordedEnvironment(Json.parse("{\"linkOverhead\":" + stored + "}"));

    assertThat(OwnDelay.eachWay()).hasNanos(90_000);
    assertThat(environment.linkOverhead()).contains(Duration.ofNanos(-10_000));
    assertThat(environment.compensatedLinks().orElseThrow().shortest()).hasNanos(110_000);
  }
}
