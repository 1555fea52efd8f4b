package io.rvi.isr.node;

import static io.rvi.isr.node.ReportedFaultsTest.append;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogConsumer;
import io.rvi.api.LogException;
import io.rvi.api.LogRecord;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.isr.ResolvedSettings;
import io.rvi.isr.log.LogSettings;
import io.rvi.isr.log.Retention;
import io.rvi.isr.testkit.Eventually;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a cluster in which retention deletes the oldest records. */
@Tag("slow")
class LogStartNodeTest {
  private static final LogSettings KEEPS_LITTLE =
      new LogSettings(2 << 10, 256, new Retention(4 << 10, Long.MAX_VALUE, 0));

  private static final String PADDING = ".".repeat(200);
  private static final int RECORDS = 100;

  @Test
  void shouldReplaceAWipedReplicaThoughTheFirstRecordsAreDeleted() throws Exception {
    try (TestCluster cluster = new TestCluster(3, ReportedFaultsTest.settings(1, KEEPS_LITTLE));
        LogClient client = cluster.connect("client", "30s")) {
      // given
      UUID topic = cluster.client.createTopic("t", 1, 3);
      ReplicatedLog log = client.open("t", 0);
      List<String> appended = new ArrayList<>();
      for (int i = 0; i < RECORDS; i++) {
        appended.add(i + PADDING);
        append(log, i + PADDING);
      }
      Eventually.until(() -> "deletion at the leader", () -> isDeleted(log));

      // when
      NodeId leader = cluster.awaitLeader(topic, 0);
      NodeId wiped = ReportedFaultsTest.another(cluster, leader);
      cluster.kill(wiped);
      cluster.awaitInSync(topic, 0, 2); // Otherwise the next wait may see the old ISR.
      ReportedFaultsTest.wipe(cluster.directory(wiped));
      cluster.start(wiped);
      cluster.awaitInSync(topic, 0, 3);
      for (NodeId node : List.copyOf(cluster.running.keySet())) {
        if (!node.equals(wiped)) {
          cluster.kill(node);
        }
      }

      // then the wiped node leads alone, and has the newest records but not the deleted ones
      append(log, "after");
      appended.add("after");
      assertThat(cluster.awaitLeader(topic, 0)).isEqualTo(wiped);
      int kept = 4;
      int from = appended.size() - kept;
      assertThat(texts(log, from)).isEqualTo(appended.subList(from, appended.size()));
      assertThatThrownBy(log.read(0, 1_000, Consistency.COMMITTED)::join)
          .cause()
          .isInstanceOfSatisfying(
              LogException.class,
              e -> assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE))
          .hasMessageMatching(
              ".*outside the readable range \\[[1-9]\\d*, " + appended.size() + "\\].*");
    }
  }

  @Test
  void shouldMoveAPartitionToANodeThatNeverHadItsFirstRecords() throws Exception {
    try (TestCluster cluster = new TestCluster(2, ReportedFaultsTest.settings(1, KEEPS_LITTLE));
        LogClient client = cluster.connect("client", "30s")) {
      // given
      client.createTopic("t", 1, 1).join();
      ReplicatedLog log = client.open("t", 0);
      for (int i = 0; i < RECORDS; i++) {
        append(log, i + PADDING);
      }
      Eventually.until(() -> "deletion at the leader", () -> isDeleted(log));
      NodeId from = client.describe("t").join().partitions().get(0).leader().orElseThrow();

      // when
      client.reassign("t", 0, List.of(ReportedFaultsTest.another(cluster, from))).join();

      // then
      append(log, "after");
      assertThat(texts(log, RECORDS - 1)).containsExactly(RECORDS - 1 + PADDING, "after");

      // and a consumer starts at the log start offset, unless it seeks to a deleted offset
      try (LogConsumer consumer = client.consumer("t")) {
        assertThat(consumer.poll(Duration.ofSeconds(10)).get(0).record().offset()).isPositive();
        consumer.seek(0, 1);
        assertThatThrownBy(() -> consumer.poll(Duration.ZERO))
            .isInstanceOfSatisfying(
                LogException.class,
                e -> assertThat(e.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE));
      }
    }
  }

  @Test
  void shouldDiscardALogThatDivergesBeforeItsStartAfterAnUncleanElection() throws Exception {
    NodeSettings settings =
        ResolvedSettings.of(
            Map.of(
                "unclean.leader.election.enable",
                "true",
                "replica.recovery.wait.max",
                "100ms",
                "failureDetection",
                "2s",
                "request.deadline",
                "1s",
                "log.segment.bytes",
                "2KiB",
                "log.retention.bytes",
                "4KiB"));
    try (TestCluster cluster = new TestCluster(2, settings);
        LogClient client = cluster.connect("client", "30s")) {
      UUID topic = cluster.client.createTopic("t", 1, 2);
      ReplicatedLog log = client.open("t", 0);
      append(log, "shared");
      NodeId ahead = cluster.awaitLeader(topic, 0);
      NodeId behind = ReportedFaultsTest.another(cluster, ahead);
      cluster.stop(behind);
      for (int i = 0; i < RECORDS; i++) {
        append(log, i + PADDING);
      }
      Eventually.until(() -> "deletion at the leader", () -> isDeleted(log));
      cluster.stop(ahead);

      cluster.start(behind);
      cluster.client.append(cluster.awaitLeader(topic, 0), topic, 0, "after").join();
      cluster.start(ahead);
      cluster.awaitInSync(topic, 0, 2);
      cluster.stop(behind);

      assertThat(log.read(0, 1 << 20, Consistency.COMMITTED).join().records())
          .extracting(record -> new String(record.payload(), StandardCharsets.UTF_8))
          .containsExactly("shared", "after");
    }
  }

  private static boolean isDeleted(ReplicatedLog log) {
    return log.startOffset().join() > 0;
  }

  private static List<String> texts(ReplicatedLog log, long from) {
    List<String> texts = new ArrayList<>();
    long end = log.highWatermark(Consistency.LINEARIZABLE).join();
    while (from + texts.size() < end) {
      long next = from + texts.size();
      for (LogRecord record : log.read(next, 1 << 20, Consistency.COMMITTED).join().records()) {
        texts.add(new String(record.payload(), StandardCharsets.UTF_8));
      }
    }
    return texts;
  }
}
