package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests rate sweeps that reuse the JVMs of a latency repetition. */
@Tag("clusters")
@Tag("harness")
final class FollowUpRunTest {
  @TempDir Path temp;

  @Test
  void shouldSweepEveryDesignAfterTheLoads() throws Exception {
    Path results = temp.resolve("results");
    String run =
        "run --preset standard -P experiment=latency,rate -P replicas=3 -P flush=none -P repetitions=1 -P latencyRepetitions=1"
            + " -P warmup=1s -P duration=1s -P rates=300,1200 -P rateSteps=0 -P failureDetection=5s"
            + (" -P output=" + results + " -P work=" + temp.resolve("work"));
    Shell shell = new Shell();

    shell.run(0, (Object[]) run.split(" "));

    shell.run(0, "verify", "-o", results);
    Bundle bundle = Bundle.open(new BundleShelf(results).directories().get(0));
    for (String cell : List.of("isr-n3-none-1024", "isr-n3-m2-none-1024", "raft-n3-none-1024")) {
      assertThat(BundleFigures.value(bundle, "rate", cell, "300.trials")).isEqualTo(1);
    }
  }
}
