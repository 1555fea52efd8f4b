package io.rvi.bench.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.terminal.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attaches to a broker that supports only older request versions. */
@Tag("clusters")
@Tag("reference")
final class AttachOldKafkaTest {
  @Test
  void shouldMeasureKafka28(@TempDir Path directory) throws Exception {
    Brokers old = new Brokers(directory.resolve("old"));
    Attach rvi = new Attach(directory);
    try {
      old.startOld();
      rvi.write("old.properties", "bootstrap.servers=" + old.plainAddress());
      rvi.write(
          "targets.yaml", "targets: {old: {client: old.properties, fault: 'true', heal: 'true'}}");

      assertThat(rvi.smoke(ExitCode.CONFIGURATION, "")).contains("check replicas");
      assertThat(rvi.smoke(ExitCode.FINE, "-P replicas=1")).contains("the heal command started");
      assertThat(rvi.run(0, "show attach --all")).contains("version unknown");
      assertThat(rvi.value("old/records.intact")).isGreaterThan(300);
      assertThat(rvi.value("old/records.lost")).isZero();
      Brokers.await("no topic", () -> old.topics().isEmpty());
    } finally {
      rvi.finish();
      old.stopAll();
    }
  }
}
