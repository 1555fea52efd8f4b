package io.rvi.bench.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.trial.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a leader under full load with a follower that cannot keep up. The leader's heap and direct
 * memory are limited to far less than the follower's lag, so a leader that buffered data for the
 * follower would run out of memory and fail appends.
 */
@Tag("nightly")
class SlowFollowerTest {
  private static final String TOPIC = "slow";
  private static final int RECORD_BYTES = 100;
  private static final JvmSpec SMALL =
      new JvmSpec(128, List.of("-XX:+UseSerialGC", "-XX:MaxDirectMemorySize=64m"));

  /**
   * With these settings, the follower leaves the ISR while it is paused, but never loses its
   * session.
   */
  private static final Map<String, String> SETTINGS =
      Map.of("flush", "none", "failureDetection", "10s", "replica.lag.time.max", "300ms");

  private static final Duration FROZEN = Duration.ofMillis(900);

  private static final Duration RUNNING = Duration.ofMillis(20);

  @TempDir private Path directory;

  @Test
  void shouldNotGrowTheLeaderBeyondItsBounds() throws Exception {
    Result result = run(directory, Duration.ofMinutes(5));
    System.out.println(result);
    assertThat(result.failures()).isZero();
    assertThat(result.behindMiB()).as("MiB that the follower is behind").isGreaterThan(500);
    assertThat(result.lastHalfMiB())
        .as("the leader's memory in the second half, in MiB")
        .isLessThan(result.firstHalfMiB() + 32);
  }

  /** Runs one measurement. The arguments are a directory and the duration in seconds. */
  public static void main(String[] args) throws Exception {
    System.out.println(run(Path.of(args[0]), Duration.ofSeconds(Long.parseLong(args[1]))));
  }

  /**
   * The measurements of one run.
   *
   * @param perSecond the rate of committed appends
   * @param failures the number of appends that failed
   * @param behindMiB the payload that the follower lacked when the load ended
   * @param firstHalfMiB the peak memory of the leader's process in the first half
   * @param lastHalfMiB the peak memory of the leader's process in the second half
   */
  private record Result(
      long perSecond, long failures, long behindMiB, long firstHalfMiB, long lastHalfMiB) {}

  private static Result run(Path base, Duration length) throws Exception {
    ClusterSpec spec =
        ClusterSpec.of("isr", 3, Topology.PROCESSES).withSettings(SETTINGS).withJvm(SMALL);
    try (Lab lab = Lab.open(base);
        Cluster cluster = lab.start(spec)) {
      LogClient client = cluster.connect("producer", Map.of());
      Topics.create(client, TOPIC, 3);
      NodeId leader = cluster.leader(TOPIC, 0).orElseThrow();
      NodeId slow =
          cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
      ReplicatedLog log = client.open(TOPIC, 0);
      byte[] payload = new byte[RECORD_BYTES];
      ClosedLoopPlan plan = new ClosedLoopPlan(512, Duration.ZERO, length, Duration.ofSeconds(10));
      CompletableFuture<ClosedLoop.Result> load =
          CompletableFuture.supplyAsync(() -> load(plan, log, payload));

      List<Long> resident = new ArrayList<>();
      NodeProcess process = NodeProcess.of(cluster, leader);
      while (!load.isDone()) {
        cluster.pause(slow);
        Waits.pace(System.nanoTime() + FROZEN.toNanos());
        cluster.resume(slow);
        Waits.pace(System.nanoTime() + RUNNING.toNanos());
        resident.add(process.residentMiB());
      }
      ClosedLoop.Result result = load.get();
      int half = resident.size() / 2;
      return new Result(
          Math.round(result.committedPerSecond()),
          result.counts().failures(),
          (behind(cluster, slow) * RECORD_BYTES) >> 20,
          most(resident.subList(0, half)),
          most(resident.subList(half, resident.size())));
    }
  }

  private static ClosedLoop.Result load(ClosedLoopPlan plan, ReplicatedLog log, byte[] payload) {
    try {
      return new ClosedLoop(plan, index -> log.append(payload)).saturate();
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted under load", e);
    }
  }

  private static long behind(Cluster cluster, NodeId slow) throws IOException {
    var partition =
        cluster
            .describe(TOPIC)
            .orElseThrow(() -> new IOException("the cluster does not say how far it is"))
            .partitions()
            .get(0);
    return partition.replicaStates().stream()
        .filter(replica -> replica.node().equals(slow))
        .mapToLong(replica -> partition.logEnd() - replica.logEnd())
        .findFirst()
        .orElseThrow(() -> new IOException(slow + " does not answer"));
  }

  private static long most(List<Long> values) {
    return values.stream().mapToLong(Long::longValue).max().orElseThrow();
  }
}
