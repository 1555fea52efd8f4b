package io.rvi.bench.footprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.bench.lab.Cluster;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.ClosedLoop;
import io.rvi.bench.load.ClosedLoopPlan;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.Operation;
import io.rvi.bench.load.RunningLoad;
import io.rvi.bench.trial.Topics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how fast a lagging follower catches up while producers run at half of the cluster's
 * capacity. For comparison, it measures a file copy over a loopback socket under the same load.
 */
@Tag("nightly")
class CatchUpTest {
  private static final String TOPIC = "behind";
  private static final int RECORD_BYTES = 1_024;
  private static final int IN_FLIGHT = 512;

  /**
   * The number of appends that the steady load starts at once. Appends are grouped because waking
   * the sender for each one would take a whole CPU from the cluster.
   */
  private static final int GROUP = 64;

  /**
   * The maximum number of append groups in flight. Beyond this limit, a producer skips appends,
   * because queueing them would take CPU time from a cluster that is already short of it.
   */
  private static final int GROUPS_MAX = 128;

  private static final Duration DEADLINE = Duration.ofSeconds(10);
  private static final Duration ALONE = Duration.ofSeconds(5);
  private static final Duration LOAD_MAX = Duration.ofMinutes(2);

  @TempDir private Path directory;

  @Test
  void shouldCatchUpAtAThirdOfABareCopyWhileProducersKeepTheirRate() throws Exception {
    Result result = run("isr", 1_024, directory, Away.PAUSED, Map.of());
    System.out.println(result);
    assertThat(result.caughtUpMiBps() / result.copiedMiBps()).isGreaterThan(0.3);
    assertThat(result.keptRate()).as("rate kept by the producers").isGreaterThan(0.95);
  }

  /** Why the follower is behind. */
  private enum Away {
    /** The follower's process was paused. */
    PAUSED,
    /** The follower's process was killed and restarted, so its JVM is cold. */
    KILLED
  }

  /**
   * Runs one measurement. The arguments are a backend, the MiB that the follower misses, a
   * directory, {@code PAUSED} or {@code KILLED}, and any settings as {@code key=value}.
   */
  public static void main(String[] args) throws Exception {
    Map<String, String> settings = new HashMap<>();
    for (String setting : List.of(args).subList(4, args.length)) {
      int equals = setting.indexOf('=');
      settings.put(setting.substring(0, equals), setting.substring(equals + 1));
    }
    Away away = Away.valueOf(args[3]);
    System.out.println(run(args[0], Integer.parseInt(args[1]), Path.of(args[2]), away, settings));
  }

  /**
   * The measurements of one run.
   *
   * @param saturatedPerSecond the saturation rate of 1 KiB appends with all replicas up
   * @param missedMiB the payload that the follower lacked when it returned
   * @param caughtUpMiBps the rate at which the follower fetched payload, from its first new record
   *     until it had caught up
   * @param copiedMiBps the rate of a file copy under the same load
   * @param aloneRate the share of scheduled appends that committed before the follower returned;
   *     they are scheduled at half of the saturation rate
   * @param keptRate the share of scheduled appends that committed while the follower caught up
   */
  private record Result(
      double saturatedPerSecond,
      long missedMiB,
      double caughtUpMiBps,
      double copiedMiBps,
      double aloneRate,
      double keptRate) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "saturated at %.0f/s; %d MiB behind; caught up at %.1f MiB/s, a copy at %.1f MiB/s:"
              + " x%.2f; producers had %.3f of their rate before, and %.3f meanwhile",
          saturatedPerSecond,
          missedMiB,
          caughtUpMiBps,
          copiedMiBps,
          caughtUpMiBps / copiedMiBps,
          aloneRate,
          keptRate);
    }
  }

  private static Result run(
      String backend, int missedMiB, Path base, Away how, Map<String, String> settings)
      throws Exception {
    Map<String, String> all = new HashMap<>(settings);
    all.put("flush", "none");
    ClusterSpec spec = ClusterSpec.of(backend, 3, Topology.PROCESSES).withSettings(all);
    try (Lab lab = Lab.open(base);
        Cluster cluster = lab.start(spec)) {
      LogClient client = cluster.connect("producer", Map.of());
      Topics.create(client, TOPIC, 3);
      ReplicatedLog log = client.open(TOPIC, 0);
      double saturated = saturate(log, Duration.ofSeconds(20), Duration.ofSeconds(5));
      NodeId leader = cluster.leader(TOPIC, 0).orElseThrow();
      NodeId away =
          cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
      if (how == Away.PAUSED) {
        cluster.pause(away);
      } else {
        cluster.kill(away);
      }
      long from = partition(cluster).logEnd();
      while (mib(partition(cluster).logEnd() - from) < missedMiB) {
        saturate(log, Duration.ZERO, Duration.ofSeconds(1));
      }
      awaitDisk();
      return underLoad(cluster, log, away, saturated, base);
    }
  }

  private static Result underLoad(
      Cluster cluster, ReplicatedLog log, NodeId away, double saturated, Path base)
      throws Exception {
    double rate = saturated / 2;
    OpenLoopPlan plan =
        new OpenLoopPlan(
            new Arrivals.Constant(rate / GROUP), Duration.ZERO, LOAD_MAX, GROUPS_MAX, DEADLINE);
    byte[] payload = new byte[RECORD_BYTES];
    LongAdder committed = new LongAdder();
    Operation group =
        index ->
            CompletableFuture.allOf(
                Stream.generate(() -> log.append(payload).thenRun(committed::increment))
                    .limit(GROUP)
                    .toArray(CompletableFuture[]::new));
    try (RunningLoad load = RunningLoad.start(plan, group)) {
      Waits.until("some load", () -> load.loop().elapsedNs() >= ALONE.toNanos());
      long aloneNs = load.loop().elapsedNs();
      long aloneFrom = committed.sum();
      Waits.until("more load", () -> load.loop().elapsedNs() - aloneNs >= ALONE.toNanos());
      double aloneSeconds = (load.loop().elapsedNs() - aloneNs) / 1e9;
      double alone = (committed.sum() - aloneFrom) / aloneSeconds / rate;
      if (cluster.isPaused(away)) {
        cluster.resume(away);
      } else {
        cluster.start(away);
      }
      long first = awaitEnd(cluster, away, awaitEnd(cluster, away, 0));
      long begunNs = load.loop().elapsedNs();
      long committedBefore = committed.sum();
      long missed = partition(cluster).logEnd() - first;
      // The follower counts as caught up once it lags by less than a tenth of a second of appends.
      Waits.until(
          "the follower is level",
          () -> partition(cluster).logEnd() - logEnd(cluster, away) < rate / 10);
      double seconds = (load.loop().elapsedNs() - begunNs) / 1e9;
      long caughtUp = awaitEnd(cluster, away, first) - first;
      long appended = committed.sum() - committedBefore;

      double copied = SocketCopy.bytesPerSecond(base, mib(missed) << 20);
      return new Result(
          saturated,
          mib(missed),
          mib(caughtUp) / seconds,
          copied / (1 << 20),
          alone,
          appended / seconds / rate);
    }
  }

  /**
   * Waits for write-back to finish. A write-back backlog throttles writers, which would lower the
   * producers' rate.
   */
  private static void awaitDisk() throws Exception {
    Process sync = new ProcessBuilder("sync").start();
    assertThat(sync.waitFor(3, TimeUnit.MINUTES)).as("the disk took what was written").isTrue();
  }

  private static double saturate(ReplicatedLog log, Duration warmUp, Duration length)
      throws InterruptedException {
    byte[] payload = new byte[RECORD_BYTES];
    ClosedLoopPlan plan = new ClosedLoopPlan(IN_FLIGHT, warmUp, length, DEADLINE);
    return new ClosedLoop(plan, index -> log.append(payload)).saturate().committedPerSecond();
  }

  private static long mib(long records) {
    return (records * RECORD_BYTES) >> 20;
  }

  /**
   * Returns the partition's state as its leader reports it. Retries if the leader does not respond
   * in time.
   */
  private static TopicDescription.Partition partition(Cluster cluster) throws Exception {
    TopicDescription.Partition[] last = {described(cluster)};
    Waits.until(
        "the leader says how far it is",
        () -> {
          if (last[0].leader().isEmpty()) {
            last[0] = described(cluster);
          }
          return last[0].leader().isPresent();
        });
    return last[0];
  }

  private static TopicDescription.Partition described(Cluster cluster) {
    return cluster.describe(TOPIC).orElseThrow().partitions().get(0);
  }

  /**
   * Waits until a replica's log end offset is above the given offset, and returns the log end
   * offset.
   */
  private static long awaitEnd(Cluster cluster, NodeId node, long above) throws Exception {
    long[] end = {0};
    Waits.until(
        "node " + node + " has more than " + above,
        () -> {
          end[0] = logEnd(cluster, node);
          return end[0] > above;
        });
    return end[0];
  }

  private static long logEnd(Cluster cluster, NodeId node) throws Exception {
    return partition(cluster).replicaStates().stream()
        .filter(replica -> replica.node().equals(node))
        .mapToLong(TopicDescription.ReplicaState::logEnd)
        .findFirst()
        .orElse(0);
  }
}
