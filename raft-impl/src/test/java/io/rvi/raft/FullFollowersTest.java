package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.raft.bench.BenchNodes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fills the heaps of followers before their leader's. Each node needs a JVM of its own for that.
 */
@Tag("clusters")
final class FullFollowersTest {
  private static final int IN_FLIGHT = 32;
  private static final int MOVE_ATTEMPTS_MAX = 6;
  private static final NodeId FIRST = new NodeId(1);

  /** Has room for about 125,000 entries. */
  private static final int SMALL_MIB = 24;

  private static final int LARGE_MIB = 128;

  /** More entries than a small heap takes, even with a follower's margin. */
  private static final int OVERFILL = 150_000;

  private static final Map<String, String> SETTINGS =
      Map.of(
          "flush", "none",
          "batchBytes", "1B",
          "inFlight", String.valueOf(IN_FLIGHT),
          "failureDetection", "1s",
          "request.deadline", "15s");

  @Test
  void shouldNameSmallerHeapsAlsoAfterARestartAndGoOnOnceOneIsLarger() throws Exception {
    try (BenchNodes nodes = start(LARGE_MIB, SMALL_MIB, SMALL_MIB);
        LogClient client = nodes.connect()) {
      ReplicatedLog log = logLedByFirst(client, "t");
      assertFull(appendUntilRefused(log, OVERFILL), "n[23]");
      assertThat(log.read(0, 1, Consistency.LINEARIZABLE).get().records()).hasSize(1);

      restart(nodes, 1);
      leadByFirst(client);
      assertFull(appendUntilRefused(log, OVERFILL), "n[23]");

      nodes.setHeap(2, LARGE_MIB);
      restart(nodes, 2);
      await("an append", () -> appendUntilRefused(log, 1).isEmpty());
    }
  }

  @Test
  void shouldGoOnWithOneFullFollowerAndNameItOnceAMajorityNeedsIt() throws Exception {
    try (BenchNodes nodes = start(LARGE_MIB, LARGE_MIB, SMALL_MIB);
        LogClient client = nodes.connect()) {
      ReplicatedLog log = logLedByFirst(client, "t");
      assertThat(appendUntilRefused(log, OVERFILL)).isEmpty();

      // The leader logs these before it misses the other follower, and they fill the window.
      nodes.kill(2);
      List<LogException> logged = appendUntilRefused(log, IN_FLIGHT);
      assertFull(logged, "n3");
      assertFull(appendUntilRefused(log, 1), "n3");

      nodes.start(2);
      await("an append", () -> appendUntilRefused(log, 1).isEmpty());
      long mayBeStored = logged.stream().filter(e -> !(e instanceof NotCommittedException)).count();
      assertThat(log.highWatermark(Consistency.LINEARIZABLE).get())
          .isBetween(OVERFILL + 1L, OVERFILL + 1L + mayBeStored);

      // The next leader cannot even commit the first entry of its term.
      nodes.kill(1);
      assertFull(appendUntilRefused(log, 1), "n3");
    }
  }

  @Test
  void shouldGoOnOnceAReassignmentAvoidsFullFollowersOrGivesOneRoom() throws Exception {
    try (BenchNodes nodes = start(LARGE_MIB, SMALL_MIB, SMALL_MIB);
        LogClient client = nodes.connect()) {
      for (int node = 2; node <= 3; node++) {
        String ballast = "ballast" + node;
        client.createTopic(ballast, 1, 1).get();
        client.reassign(ballast, 0, List.of(new NodeId(node))).get();
        assertFull(appendUntilRefused(client.open(ballast, 0), OVERFILL), "n" + node);
      }
      ReplicatedLog moved = logLedByFirst(client, "moved");
      ReplicatedLog kept = logLedByFirst(client, "kept");
      assertFull(appendUntilRefused(kept, OVERFILL), "n[23]");

      client.reassign("moved", 0, List.of(FIRST)).get();
      await("an append to the moved topic", () -> appendUntilRefused(moved, 1).isEmpty());
      assertFull(appendUntilRefused(kept, 1), "n[23]");

      moveFullLogToFirst(client, "ballast2");
      await("an append to the kept topic", () -> appendUntilRefused(kept, 1).isEmpty());
    }
  }

  private static BenchNodes start(int... heapsMiB) throws IOException {
    BenchNodes nodes =
        new BenchNodes(
            SETTINGS,
            heapsMiB.length,
            "-XX:MaxDirectMemorySize=256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError");
    for (int i = 0; i < heapsMiB.length; i++) {
      nodes.setHeap(i + 1, heapsMiB[i]);
    }
    try {
      nodes.startAll();
      return nodes;
    } catch (IOException e) {
      nodes.close();
      throw e;
    }
  }

  private static void restart(BenchNodes nodes, int id) throws IOException {
    nodes.kill(id);
    nodes.start(id);
  }

  private static ReplicatedLog logLedByFirst(LogClient client, String topic) throws Exception {
    client.createTopic(topic, 1, 3).get();
    client.reassign(topic, 0, List.of(FIRST, new NodeId(2), new NodeId(3))).get();
    client.transferLeadership(topic, 0, FIRST).get();
    return client.open(topic, 0);
  }

  /** On a busy machine, copying a heap's worth of entries outlasts the deadline of one request. */
  private static void moveFullLogToFirst(LogClient client, String topic) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        client.reassign(topic, 0, List.of(FIRST)).get();
        return;
      } catch (ExecutionException e) {
        boolean isLate =
            e.getCause() instanceof LogException failure
                && failure.code() == ErrorCode.DEADLINE_EXCEEDED;
        if (!isLate || attempt == MOVE_ATTEMPTS_MAX) {
          throw e;
        }
      }
    }
  }

  private static void leadByFirst(LogClient client) throws Exception {
    client.transferLeadership("t", 0, FIRST).get();
  }

  /** Appends records until one fails, and returns the failures of all that were in flight. */
  private static List<LogException> appendUntilRefused(ReplicatedLog log, int recordsMax) {
    Semaphore window = new Semaphore(IN_FLIGHT);
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    for (int i = 0; i < recordsMax && failures.isEmpty(); i++) {
      window.acquireUninterruptibly();
      var unused =
          log.append(new byte[8])
              .whenComplete(
                  (appended, failure) -> {
                    if (failure != null) {
                      failures.add(failure);
                    }
                    window.release();
                  });
    }
    window.acquireUninterruptibly(IN_FLIGHT);
    return failures.stream().map(LogException.class::cast).toList();
  }

  private static void assertFull(List<LogException> failures, String nodePattern) {
    assertThat(failures)
        .isNotEmpty()
        .allSatisfy(
            failure -> {
              assertThat(failure)
                  .hasMessageFindingMatch(nodePattern + " refuses appends")
                  .hasMessageContaining("larger heap");
              assertThat(failure.code()).isEqualTo(ErrorCode.STORAGE);
            });
  }
}
