package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that Kafka's processes end when their harness is killed. Unlike our own servers, Kafka
 * does not watch its parent process, so the lab has to end Kafka itself.
 */
@Tag("clusters")
@Tag("reference")
final class KilledKafkaHarnessTest {
  @TempDir Path base;

  @Test
  void shouldLeaveNoProcessWithoutWaitingForTheNextRun() throws Exception {
    // given a controller, a running broker and a paused one, each with its watchdog
    HarnessProcess.Started harness = HarnessProcess.start(base, Volumes.DIRECTORIES, "kafka");
    List<ProcessHandle> processes = harness.process().descendants().toList();
    try {
      assertThat(processes)
          .filteredOn(process -> process.info().command().orElse("").endsWith("/java"))
          .hasSize(3);

      // when
      harness.process().destroyForcibly().waitFor();

      // then
      Waits.until(
          "every process ended", () -> processes.stream().noneMatch(ProcessHandle::isAlive));
    } finally {
      harness.process().destroyForcibly().waitFor();
      Lab.open(base).close();
    }
  }
}
