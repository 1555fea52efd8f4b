package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.replica.LogHeap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills the heap of a small JVM with logs. */
@Tag("slow")
final class FullHeapTest {
  private static final int IN_FLIGHT = 32;
  private static final int RECORDS_MAX = 200_000;

  /** The part of the heap that the cluster fills, which is much slower than a scripted log. */
  private static final long LEFT_BYTES = 512 << 10;

  @Test
  void shouldRefuseAppendsServeReadsAndReplayAFullLog(@TempDir Path directory) throws Exception {
    runInSmallJvm("-XX:+UseSerialGC", directory);
  }

  @Test
  @Tag("thorough")
  void shouldDoTheSameWithG1(@TempDir Path directory) throws Exception {
    runInSmallJvm("-XX:+UseG1GC", directory);
  }

  private static void runInSmallJvm(String collector, Path directory) throws Exception {
    Path output = directory.resolve("output");
    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx40m",
                "-XX:MaxDirectMemorySize=256m",
                collector,
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-Djava.io.tmpdir=" + directory,
                "-cp",
                System.getProperty("java.class.path"),
                FullHeapTest.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(jvm.waitFor()).as(Files.readString(output)).isZero();
    } finally {
      jvm.destroyForcibly().waitFor();
    }
  }

  /** Runs in the child JVM, whose nodes share one limit because they share the heap. */
  public static void main(String[] arguments) throws Exception {
    long heapBytes = Runtime.getRuntime().maxMemory();
    var settings = Map.of("raft.server.log.segment.size.max", "240KiB");
    try (var partition = new ScriptedPartition(Files.createTempDirectory("log"), settings)) {
      LogHeap smaller = new LogHeap(new NodeId(1), heapBytes - LEFT_BYTES);
      fill(partition, smaller, smaller::refusalAsLeader);
      fillClusterUntilReadOnly();
      smaller.update(List.of());

      LogHeap whole = new LogHeap(new NodeId(1), heapBytes);
      fill(partition, whole, whole::refusalAsFollower);
      // Ratis's own index has no room for so many entries.
      assertThat(partition.log().getNextIndex()).isGreaterThan(heapBytes / 150);
      partition.restart();
      partition.commitInNewTerm();
    }
    System.exit(0);
  }

  private static void fill(
      ScriptedPartition partition, LogHeap heap, Supplier<Optional<String>> refusal)
      throws IOException {
    do {
      partition.appendSmallest(1_000);
      heap.update(List.of(partition.replica()));
    } while (refusal.get().isEmpty());
  }

  private static void fillClusterUntilReadOnly() throws Exception {
    Map<String, String> settings =
        Map.of(
            "flush",
            "none",
            "batchBytes",
            "1B",
            "inFlight",
            String.valueOf(IN_FLIGHT),
            "request.deadline",
            "30s");
    try (ContractCluster cluster = EmbeddedClusters.of(new RaftBackend()).create(3, settings)) {
      LogClient client = cluster.connect("client", Map.of());
      client.createTopic("t", 1, 3).get();
      ReplicatedLog log = client.open("t", 0);
      long last = appendUntilRefused(log);
      assertReadOnly(cluster, log, last);

      NodeId leader = Waits.awaitLeader(client, "t");
      cluster.kill(leader);
      cluster.start(leader);
      assertReadOnly(cluster, log, last);
    }
  }

  /** Appends records until one is refused, and returns the last acknowledged offset. */
  private static long appendUntilRefused(ReplicatedLog log) throws InterruptedException {
    Semaphore window = new Semaphore(IN_FLIGHT);
    AtomicLong last = new AtomicLong();
    AtomicBoolean refused = new AtomicBoolean();
    for (int i = 0; i < RECORDS_MAX && !refused.get(); i++) {
      window.acquire();
      var unused =
          log.append(new byte[100])
              .whenComplete(
                  (appended, failure) -> {
                    if (failure == null) {
                      last.accumulateAndGet(appended.offset(), Math::max);
                    } else {
                      refused.set(true);
                    }
                    window.release();
                  });
    }
    window.acquire(IN_FLIGHT);
    return last.get();
  }

  private static void assertReadOnly(ContractCluster cluster, ReplicatedLog log, long last)
      throws Exception {
    for (NodeId node : cluster.nodes()) {
      await("the status to name the heap", () -> cluster.status(node).detail().contains("-Xmx"));
    }
    assertThat(log.read(0, 1, Consistency.LINEARIZABLE).get().records()).hasSize(1);
    assertThat(log.read(last, 1, Consistency.LINEARIZABLE).get().records()).hasSize(1);
    assertThatThrownBy(() -> log.append(new byte[1]).get())
        .cause()
        .hasMessageContaining("larger heap")
        .isInstanceOfSatisfying(
            LogException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.STORAGE));
  }
}
