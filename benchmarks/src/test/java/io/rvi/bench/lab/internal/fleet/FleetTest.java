package io.rvi.bench.lab.internal.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that texts written to a bundle reveal no address or directory of a host. */
final class FleetTest {
  private static final Map<String, String> NAMES =
      Map.of(
          "10.0.0.1", "host1",
          "/home/ann/rvi-work", "$HOST_WORK/rvi-work",
          "/home/ann/rvi-work/10.0.0.1/run-7-42", "$WORK");

  @ParameterizedTest
  @CsvSource({
    "ZooKeeper at /10.0.0.1:2181, ZooKeeper at /host1:2181",
    "10.0.0.12 and 110.0.0.1, 10.0.0.12 and 110.0.0.1",
    "no /home/ann/rvi-work/10.0.0.1/run-7-42/node1, no $WORK/node1",
    "no /home/ann/rvi-work/cache/a.jar, no $HOST_WORK/rvi-work/cache/a.jar"
  })
  void shouldReplaceAddressesAndDirectories(String text, String redacted) {
    assertThat(Fleet.redact(text, NAMES)).isEqualTo(redacted);
  }
}
