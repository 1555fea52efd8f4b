package io.rvi.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.LogRecord;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.spi.Capability;
import io.rvi.spi.OfflineLog;
import io.rvi.spi.Setting;
import io.rvi.spi.StartException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests {@code log.retention.bytes} and {@code log.retention.ms} on the backends that have these
 * settings.
 */
@Tag("retention")
@Tag("slow")
abstract class RetentionContract extends FaultPart {
  private static final String BYTES = "log.retention.bytes";
  private static final String AGE = "log.retention.ms";
  private static final List<String> SEGMENT_KEYS =
      List.of("log.segment.bytes", "raft.server.log.segment.size.max");

  private static final int RECORD_BYTES = 4 << 10;
  private static final int RECORDS = 100;

  /**
   * The most records that a 16 KiB segment can hold. With their overhead, three records fit, or
   * four if the backend lets a segment exceed its size.
   */
  private static final int SEGMENT_RECORDS_MAX = 4;

  /** The number of records that fit, with their overhead, into the retention limit of 64 KiB. */
  private static final int RETAINED_RECORDS = 15;

  @Test
  void shouldKeepTheGivenSizeAndItsOffsetsAcrossACrashOfAllNodes() throws Exception {
    // given
    ContractCluster cluster = clusterRetaining(3, BYTES, "64KiB");
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);

    // when
    append(log, 0, RECORDS);
    awaitStart(log, RECORDS - RETAINED_RECORDS - 3 * SEGMENT_RECORDS_MAX);
    awaitLevel(cluster, client);
    cluster.nodes().forEach(cluster::kill);
    for (NodeId node : cluster.nodes()) {
      cluster.start(node);
    }
    append(log, RECORDS, RECORDS + 1);

    // then
    long start = assertRetained(log, RECORDS + 1);
    assertThat(start).isBetween(1L, RECORDS + 1L - RETAINED_RECORDS);
  }

  @Test
  void shouldDeleteAllButTheActiveSegmentOnceItIsOld() throws Exception {
    // given
    ContractCluster cluster = clusterRetaining(1, AGE, "2s");
    ReplicatedLog log = clientWithTopic(cluster).open(TOPIC, 0);

    // when
    append(log, 0, RECORDS);
    awaitStart(log, RECORDS - SEGMENT_RECORDS_MAX);

    // then
    long start = assertRetained(log, RECORDS);
    assertThat(start).isLessThan(RECORDS);
    LogException refusal = Outcomes.failure(log.read(start - 1, 1, Consistency.COMMITTED));
    assertThat(refusal.code()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
    // One more segment may have expired in the meantime.
    String starts =
        LongStream.rangeClosed(start, Outcomes.result(log.startOffset()))
            .mapToObj(Long::toString)
            .collect(Collectors.joining("|"));
    assertThat(refusal).hasMessageFindingMatch("range.*\\b(" + starts + ")\\b.*\\b" + RECORDS);
  }

  @ParameterizedTest(name = "wiped: {0}")
  @ValueSource(booleans = {false, true})
  void shouldCopyTheRetainedRecordsToAFollowerThatIsBehindTheStart(boolean wiped) throws Exception {
    // given
    assumeCapable(Capability.OFFLINE_READING);
    ContractCluster cluster = clusterRetaining(3, BYTES, "64KiB");
    LogClient client = clientWithTopic(cluster);
    ReplicatedLog log = client.open(TOPIC, 0);
    append(log, 0, 10);
    awaitLevel(cluster, client);
    NodeId follower = follower(cluster, client);
    cluster.kill(follower);
    append(log, 10, RECORDS);
    awaitStart(log, RECORDS / 2);

    // when
    if (wiped) {
      wipe(cluster.dataDir(follower));
    }
    cluster.start(follower);
    append(log, RECORDS, RECORDS + 1);
    awaitLevel(cluster, client);

    // then the follower can become leader, and its files hold the same records
    Outcomes.result(client.transferLeadership(TOPIC, 0, follower));
    append(log, RECORDS + 1, RECORDS + 2);
    assertRetained(log, RECORDS + 2);
    awaitLevel(cluster, client);
    cluster.stop(follower);
    try (OfflineLog stored =
        clusters().backend().readOffline(cluster.dataDir(follower), TOPIC, 0)) {
      long next = stored.startOffset();
      assertThat(next).isBetween(RECORDS / 2L, RECORDS + 2L - RETAINED_RECORDS);
      for (Optional<OfflineLog.Entry> e = stored.next(); e.isPresent(); e = stored.next()) {
        assertThat(e.get().offset()).isEqualTo(next);
        assertThat(e.get().payload()).isEqualTo(payload(next++));
      }
      assertThat(next).isEqualTo(RECORDS + 2);
    }
  }

  @Test
  void shouldRefuseAnAgeAtWhichProducersMayStillRetry() {
    var unused = segmentKey();

    assertThatThrownBy(() -> clusterRetaining(1, AGE, "1999ms"))
        .hasMessageContaining(AGE)
        .hasMessageContaining("request.deadline");
  }

  /**
   * Starts a cluster with a retention limit. The request deadline is short, because nodes keep
   * every record for at least twice that time.
   */
  private ContractCluster clusterRetaining(int nodes, String key, String limit)
      throws StartException {
    return cluster(nodes, Map.of(key, limit, segmentKey(), "16KiB", "request.deadline", "1s"));
  }

  /**
   * Returns the backend's key for the segment size, or skips the test if the backend has no
   * retention.
   */
  private String segmentKey() {
    List<String> keys = clusters().backend().settings().stream().map(Setting::key).toList();
    Optional<String> segment = SEGMENT_KEYS.stream().filter(keys::contains).findFirst();
    assumeTrue(keys.contains(BYTES) && segment.isPresent(), "the backend has no retention");
    return segment.orElseThrow();
  }

  private static void append(ReplicatedLog log, long from, long end) {
    for (long offset = from; offset < end; offset++) {
      assertThat(Outcomes.result(log.append(payload(offset))).offset()).isEqualTo(offset);
    }
  }

  private static byte[] payload(long offset) {
    return ByteBuffer.allocate(RECORD_BYTES).putLong(offset).array();
  }

  private static void awaitStart(ReplicatedLog log, long atLeast) {
    Await.until(
        "the start offset reaches " + atLeast,
        () -> Outcomes.result(log.startOffset()) >= atLeast,
        () -> "but it is " + Outcomes.result(log.startOffset()));
  }

  /**
   * Checks every record from the start offset on, and returns the start offset. If retention raises
   * that offset during the check, the check starts again.
   */
  private static long assertRetained(ReplicatedLog log, long end) {
    while (true) {
      long start = Outcomes.result(log.startOffset());
      try {
        for (long next = start; next < end; ) {
          for (LogRecord record : log.read(next, 1 << 20, Consistency.COMMITTED).join().records()) {
            assertThat(record.offset()).isEqualTo(next);
            assertThat(record.payload()).isEqualTo(payload(next++));
          }
        }
        return start;
      } catch (CompletionException e) {
        assertThat(Outcomes.result(log.startOffset())).as(e.toString()).isGreaterThan(start);
      }
    }
  }

  private static void wipe(Path directory) throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
