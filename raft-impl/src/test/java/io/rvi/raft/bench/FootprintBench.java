package io.rvi.raft.bench;

import io.rvi.api.Consistency;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.contract.ContractCluster;
import io.rvi.contract.EmbeddedClusters;
import io.rvi.raft.RaftBackend;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures the memory use of nodes, and how long they take to restart or catch up. The arguments
 * are {@code partitions COUNT MIB_EACH}, {@code reopen TIMES}, {@code restart MIB RECORD_BYTES} or
 * {@code catchup SECONDS KIB_PER_SECOND RECORD_BYTES}.
 */
final class FootprintBench {
  private static final int NODES = 3;
  private static final int WINDOW = 2_048;
  private static final int RECORD_BYTES = 1_024;
  private static final long PATIENCE_S = 300;
  private static final int TICKS_PER_SECOND = 10;
  private static final int WARM_UP_S = 10;
  private static final int LOOK_EVERY_S = 60;
  private static final int POOL_IDLE_S = 65;

  /** Long timeouts that avoid unnecessary elections, even on a busy machine. */
  private static final Map<String, String> CALM =
      Map.of("failureDetection", "5s", "request.deadline", "300s");

  /**
   * The settings for restart measurements. They keep the default failure detection time, so that a
   * restart waits for an election as long as it normally would.
   */
  private static final Map<String, String> RESTARTED = Map.of("request.deadline", "60s");

  private FootprintBench() {}

  /** Runs the measurement that the first argument names. */
  public static void main(String[] arguments) throws Exception {
    int amount = Integer.parseInt(arguments[1]);
    switch (arguments[0]) {
      case "partitions" -> partitions(amount, Integer.parseInt(arguments[2]));
      case "reopen" -> reopen(amount);
      case "restart" -> restart(amount, Integer.parseInt(arguments[2]));
      case "catchup" ->
          catchUp(amount, Integer.parseInt(arguments[2]), Integer.parseInt(arguments[3]));
      default -> throw new IllegalArgumentException("no measurement " + arguments[0]);
    }
    System.exit(0);
  }

  private static void partitions(int count, int mibEach) throws Exception {
    try (BenchNodes nodes = new BenchNodes(CALM, NODES, "-Xmx1g")) {
      nodes.startAll();
      print("no partition: %s", nodes.footprint(1));
      try (LogClient client = nodes.connect()) {
        long start = System.nanoTime();
        client.createTopic("t", count, NODES).get();
        for (int partition = 0; partition < count; partition++) {
          client.open("t", partition).append(new byte[100]).get();
        }
        print("%d partitions, each with a record, after %d ms", count, millisSince(start));
        for (int partition = 0; partition < count; partition++) {
          fill(client.open("t", partition), (long) mibEach << 20, RECORD_BYTES);
        }
        print("each with %d MiB after %d ms", mibEach, millisSince(start));
        Map<NodeId, Integer> leaders = new TreeMap<>();
        for (TopicDescription.Partition partition : client.describe("t").get().partitions()) {
          partition.leader().ifPresent(leader -> leaders.merge(leader, 1, Integer::sum));
        }
        print("leaders: %s", leaders);
        for (int id = 1; id <= NODES; id++) {
          print("n%d: %s", id, nodes.footprint(id));
        }
      }
    }
  }

  private static void reopen(int times) throws Exception {
    for (int i = 1; i <= times; i++) {
      try (ContractCluster cluster =
              EmbeddedClusters.of(new RaftBackend()).create(NODES, Map.of());
          LogClient client = cluster.connect("reopen", Map.of())) {
        client.createTopic("t", 2, NODES).get();
        client.open("t", 0).append(new byte[100]).get();
      }
      if (i == 1 || i % 10 == 0) {
        print("closed %3d times: %s", i, Footprint.now());
      }
    }
    // A cached pool grows to the peak number of busy threads, and releases them only after they
    // have
    // been idle for a minute.
    TimeUnit.SECONDS.sleep(POOL_IDLE_S);
    print("%d s later: %s", POOL_IDLE_S, Footprint.now());
  }

  private static void restart(int mib, int recordBytes) throws Exception {
    try (BenchNodes nodes = new BenchNodes(RESTARTED, 1, "-Xmx1g")) {
      nodes.startAll();
      print("empty: %s", nodes.footprint(1));
      try (LogClient client = nodes.connect()) {
        client.createTopic("t", 1, 1).get();
        fill(client.open("t", 0), (long) mib << 20, recordBytes);
      }
      nodes.kill(1);
      long start = System.nanoTime();
      nodes.start(1);
      print("%d MiB of %d B records: ready after %d ms", mib, recordBytes, millisSince(start));
      try (LogClient client = nodes.connect()) {
        client.open("t", 0).append(new byte[recordBytes]).get();
      }
      print("first record after %d ms; %s", millisSince(start), nodes.footprint(1));
    }
  }

  /**
   * Measures how a follower catches up after being down. A steady load runs during both the outage
   * and the catch-up.
   */
  private static void catchUp(int seconds, int kibPerSecond, int recordBytes) throws Exception {
    try (BenchNodes nodes = new BenchNodes(CALM, NODES, "-Xmx512m");
        LogClient client = nodes.connect()) {
      nodes.startAll();
      client.createTopic("t", 1, NODES).get();
      ReplicatedLog log = client.open("t", 0);
      long tickBytes = Math.max(recordBytes, ((long) kibPerSecond << 10) / TICKS_PER_SECOND);
      load(log, tickBytes, recordBytes, WARM_UP_S);
      int leader = describe(client).leader().orElseThrow().value();
      int follower = leader % NODES + 1;
      print("before: leader %s", nodes.footprint(leader));
      nodes.kill(follower);
      for (int left = seconds; left > 0; left -= LOOK_EVERY_S) {
        load(log, tickBytes, recordBytes, Math.min(left, LOOK_EVERY_S));
        print("%d s to go: leader %s", Math.max(0, left - LOOK_EVERY_S), nodes.footprint(leader));
      }
      long start = System.nanoTime();
      nodes.start(follower);
      print("ready after %d ms", millisSince(start));
      long target;
      do {
        if (millisSince(start) > TimeUnit.SECONDS.toMillis(PATIENCE_S)) {
          throw new IllegalStateException("n" + follower + " is not back in step");
        }
        target = log.highWatermark(Consistency.COMMITTED).get();
        tick(log, tickBytes, recordBytes);
      } while (logEnd(client, follower) < target);
      print("in step after %d ms: leader %s", millisSince(start), nodes.footprint(leader));
    }
  }

  private static void load(ReplicatedLog log, long tickBytes, int recordBytes, int seconds)
      throws Exception {
    for (int i = 0; i < seconds * TICKS_PER_SECOND; i++) {
      tick(log, tickBytes, recordBytes);
    }
  }

  /** Appends one tick's share of a steady load, and waits for the next tick. */
  private static void tick(ReplicatedLog log, long bytes, int recordBytes) throws Exception {
    long next = System.nanoTime() + TimeUnit.SECONDS.toNanos(1) / TICKS_PER_SECOND;
    fill(log, bytes, recordBytes);
    long leftNs = next - System.nanoTime();
    if (leftNs > 0) {
      TimeUnit.NANOSECONDS.sleep(leftNs);
    }
  }

  private static long logEnd(LogClient client, int node) throws Exception {
    return describe(client).replicaStates().stream()
        .filter(state -> state.node().value() == node)
        .mapToLong(TopicDescription.ReplicaState::logEnd)
        .findFirst()
        .orElse(0);
  }

  private static TopicDescription.Partition describe(LogClient client) throws Exception {
    return client.describe("t").get().partitions().get(0);
  }

  private static void fill(ReplicatedLog log, long bytes, int recordBytes) throws Exception {
    Semaphore room = new Semaphore(WINDOW);
    AtomicLong failed = new AtomicLong();
    byte[] payload = new byte[recordBytes];
    for (long left = bytes / recordBytes; left > 0; left--) {
      room.acquire();
      var unused =
          log.append(payload)
              .whenComplete(
                  (appended, failure) -> {
                    if (failure != null) {
                      failed.incrementAndGet();
                    }
                    room.release();
                  });
    }
    room.acquire(WINDOW);
    if (failed.get() > 0) {
      throw new IllegalStateException(failed + " appends failed");
    }
  }

  private static long millisSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  private static void print(String format, Object... arguments) {
    System.out.println(String.format(Locale.ROOT, format, arguments));
  }
}
