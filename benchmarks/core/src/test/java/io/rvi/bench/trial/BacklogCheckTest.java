package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which response times count as keeping up with the load. */
class BacklogCheckTest {
  @ParameterizedTest
  @CsvSource({
    "600ms, 0ms, 2 3 300, true",
    "600ms, 0ms, 2 3 301, false",
    "600ms, 0ms, 2 160 250, false",
    "600ms, 100ms, 102 160 250, true",
    "3s, 0ms, 160 250 1000, true",
    "100ms, 0ms, 40 90 200, true"
  })
  void shouldScaleWithFailureDetectionAndAllowForLinger(
      String detection, String linger, String responsesMs, boolean isKept) {
    Map<String, String> settings = Map.of("failureDetection", detection, "linger", linger);
    BacklogCheck pace =
        BacklogCheck.of(new Cell("memory", 3, Flush.NONE, 64, Topology.EMBEDDED, settings, true));

    long[] responsesNs =
        Arrays.stream(responsesMs.split(" "))
            .mapToLong(ms -> Long.parseLong(ms) * 1_000_000)
            .toArray();
    assertThat(pace.isKept(responsesNs)).isEqualTo(isKept);
  }
}
