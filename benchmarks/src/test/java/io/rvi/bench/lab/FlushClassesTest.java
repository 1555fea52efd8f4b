package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.os.Commands;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Shows what an acknowledgement waits for, by stalling the disk of all nodes at once: the page
 * cache still accepts writes, but no fsync returns. A frozen file system would block writes too, so
 * the test freezes the outer file system that holds the image of the nodes' file system.
 */
@Tag("clusters")
class FlushClassesTest {
  private static final String ONE_MINUTE = "60s";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"isr, NONE", "isr, GROUP", "isr, EACH", "raft, NONE", "raft, GROUP", "raft, EACH"})
  void shouldAcknowledgeWhileNoFsyncReturnsInTheClassNoneAlone(String backend, Flush flush)
      throws Exception {
    // given a serving cluster whose nodes do not treat a stalled disk as failed during the test
    Map<String, String> settings =
        Map.of(
            "flush", flush.name().toLowerCase(Locale.ROOT),
            "storage.stall.max", ONE_MINUTE,
            "request.deadline", ONE_MINUTE);
    try (StackedVolume volumes = StackedVolume.create(directory);
        Lab lab = Lab.open(volumes.disk().mountPoint())) {
      Cluster cluster =
          lab.start(ClusterSpec.of(backend, 3, Topology.EMBEDDED).withSettings(settings));
      LogClient client = cluster.connect("client", Map.of("request.deadline", ONE_MINUTE));
      client.createTopic("t", 1, 3).get();
      ReplicatedLog log = client.open("t", 0);
      assertThat(log.append(new byte[100]).get().offset()).isZero();
      // Sync first. Otherwise a write could wait for a file system journal commit that is in
      // progress.
      Commands.run("sync", "-f", volumes.disk().mountPoint().toString());

      // when
      volumes.below().freeze();
      CompletableFuture<?> append;
      try {
        append = log.append(new byte[100]);

        // then
        if (flush == Flush.NONE) {
          append.get();
        } else {
          assertThatThrownBy(() -> append.get(1, TimeUnit.SECONDS))
              .isInstanceOf(TimeoutException.class);
        }
      } finally {
        volumes.below().thaw();
      }
      append.get();
    }
  }
}
