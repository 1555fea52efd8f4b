package io.rvi.bench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleShelf;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.bundle.RecordedEnvironment;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests delayed links in JVMs that several replica counts and flush classes share. */
@Tag("clusters")
@Tag("harness")
final class LinkDelayRunTest {
  @TempDir Path temp;

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void shouldDelayAFlushClassThatLeavesNodesIdle(int synced) throws Exception {
    Path results = temp.resolve("results");
    String run =
        "run --preset designs -P experiment=latency -P backend=isr -P min.insync.replicas=1"
            + " -P flush=none,group -P replicas=1,2,3 -P linkDelay=500us -P highRatePerSecond=0 -P repetitions=1"
            + " -P latencyRepetitions=1 -P warmup=1s -P duration=1s"
            + (" -P failureDetection=5s -P flushReplicas=" + synced)
            + (" -P output=" + results + " -P work=" + temp.resolve("work"));

    new Shell().run(0, (Object[]) run.split(" "));

    Bundle bundle = Bundle.open(new BundleShelf(results).directories().get(0));
    var environment = new RecordedEnvironment(Json.parse(bundle.read(RecordedEnvironment.PATH)));
    assertThat(environment.compensatedLinks().orElseThrow().asked()).hasMillis(1);
    for (String cell : List.of("isr-n3-none-1024", "isr-n" + synced + "-group-1024")) {
      assertThat(BundleFigures.value(bundle, "cost", cell, "stored.measured")).isPositive();
    }
  }
}
