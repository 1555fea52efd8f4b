package io.rvi.bench.os;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that errors and logs lose the values that are withheld. */
final class PrivateTextTest {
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
    assertThat(PrivateText.redact(text, NAMES)).isEqualTo(redacted);
  }

  @Test
  void shouldRemoveEachHostOfAnEnsembleFromAnError() {
    PrivateText.addEnsemble("zk1.corp:2181,zk2.corp:2182/team");

    assertThat(PrivateText.redact("zk1.corp:2181,zk2.corp:2182/team: no zk2.corp", Map.of()))
        .isEqualTo("<hidden>: no <hidden>");
  }

  @Test
  void shouldRemoveTheValueOfAFlagHoweverItIsQuoted() {
    PrivateText.addJvmFlag("-Dlogin=open sesame");
    PrivateText.addJvmFlag("-Dpin=4711");

    assertThat(PrivateText.redact("-Dlogin=\"open sesame\" -Dpin=4711 after 4711 ms", Map.of()))
        .isEqualTo("-Dlogin=\"<hidden>\" -Dpin=<hidden> after 4711 ms");
  }

  @Test
  void shouldKeepANameThatIsAlsoABackends() {
    assertThat(PrivateText.redact("kafka.Kafka on db7", Map.of("kafka", "$USER", "db7", "host-1")))
        .isEqualTo("kafka.Kafka on host-1");
  }
}
