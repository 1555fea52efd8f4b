package io.rvi.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.finding.Findings;
import io.rvi.bench.lab.Waits;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one trial of the benchmark without JMH, and looks at its processes. */
@Tag("slow")
final class LatencyByReplicasTest {
  @Test
  void shouldStartItsNodesWithLowerThresholds(@TempDir Path temp) throws Exception {
    LatencyByReplicas.Loads loads = new LatencyByReplicas.Loads();
    loads.backends = "raft";
    loads.replicaCounts = "1";
    loads.recordBytes = 64;
    loads.flush = "none";
    loads.topology = "processes";
    loads.dataDir = temp.resolve("lab").toString();

    loads.ratePerSecond = 5;
    loads.seconds = 3;
    loads.arrivals = "constant";
    TrialRun run = new TrialRun();
    run.rawDir = temp.resolve("raw").toString();
    FutureTask<Findings> trial =
        new FutureTask<>(
            () ->
                new LatencyByReplicas().trial(loads, new LayoutParams(), new WarmUpParams(), run));
    new Thread(trial, "trial").start();

    Waits.until("a node with lower thresholds", () -> hasNodeWithLowerThresholds(temp));

    assertThat(trial.get().cells()).hasSize(1);
  }

  private static boolean hasNodeWithLowerThresholds(Path directory) {
    return ProcessHandle.current()
        .descendants()
        .flatMap(process -> process.info().commandLine().stream())
        .anyMatch(
            line ->
                line.contains(directory.toString())
                    && line.contains("-XX:CompileThresholdScaling=0.25"));
  }
}
