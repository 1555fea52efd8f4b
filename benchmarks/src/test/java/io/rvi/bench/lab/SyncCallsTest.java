package io.rvi.bench.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.Flush;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.spi.Feature;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ReplicationProtocol;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a flush class (a value of the {@code flush} setting) causes the same sync calls on
 * every backend that supports it. {@link FlushClassesTest} shows what an acknowledgement waits for,
 * but cannot detect an fsync that nothing waits for.
 */
@Tag("clusters")
final class SyncCallsTest {
  private static final int NODES = 3;
  private static final int APPENDS = 50;

  /**
   * The payload of every record. The test finds log files by searching for this text, because each
   * backend names its files differently.
   */
  private static final String RECORD = "a record of SyncCallsTest";

  /**
   * How many bytes of a file are searched. This covers everything that a test writes, but not all
   * the space that a backend preallocates.
   */
  private static final int SEARCHED_BYTES = 1 << 20;

  @TempDir Path directory;

  static Stream<Arguments> declared() {
    return Stream.of("isr", "raft", "kafka", "etcd", "zookeeper", "ratis")
        .flatMap(
            name ->
                Stream.of(Flush.values())
                    .filter(flush -> has(Lab.backend(name), Feature.of(flush)))
                    .map(flush -> Arguments.of(name, flush)));
  }

  @ParameterizedTest
  @MethodSource("declared")
  void shouldSyncForEveryAppendExceptInTheClassNone(String name, Flush flush) throws Exception {
    // given a cluster that treats no node as failed while strace slows it down
    assumeTrue(!name.equals("etcd") || Etcd.isInstalled(), "no etcd in PATH");
    LogBackend backend = Lab.backend(name);
    Topology topology = has(backend, Feature.EMBEDDED) ? Topology.EMBEDDED : Topology.PROCESSES;
    Map<String, String> settings =
        Map.of(
            "flush", flush.name().toLowerCase(Locale.ROOT),
            "failureDetection", "3s",
            "request.deadline", "60s");
    try (Lab lab = Lab.open(directory)) {
      Cluster cluster =
          lab.start(ClusterSpec.of(name, NODES, topology).withSettings(settings).startingOften());

      // when
      Map<Path, Long> calls = syncsOfAppends(cluster);

      // then
      List<Syncs> nodes = new ArrayList<>();
      for (NodeId node : cluster.nodes()) {
        nodes.add(Syncs.under(cluster.dataDir(node).toRealPath(), calls));
      }
      if (flush == Flush.NONE) {
        assertThat(nodes).as("%s", calls).allMatch(node -> node.ofLog() == 0);
        // Allow a few syncs of other files, because every flush class occasionally syncs a
        // checkpoint.
        assertThat(nodes).as("%s", calls).allMatch(node -> node.ofAll() < APPENDS / 2);
      } else {
        // Count over all nodes: each append may be acknowledged by a different majority, and the
        // remaining nodes may cover several appends with one sync.
        assertThat(nodes.stream().mapToLong(node -> Math.min(APPENDS, node.ofLog())).sum())
            .as("%s", calls)
            .isGreaterThanOrEqualTo((long) APPENDS * acknowledging(backend));
      }
    }
  }

  /**
   * Appends records and returns the number of sync calls per file. The appends are sent one at a
   * time, so that no two can share a sync before they are acknowledged.
   */
  private Map<Path, Long> syncsOfAppends(Cluster cluster) throws Exception {
    LogClient client = cluster.connect("client", Map.of());
    client.createTopic("t", 1, NODES).get();
    ReplicatedLog log = client.open("t", 0);
    log.append(RECORD.getBytes(ISO_8859_1)).get();
    // Start tracing only after all replicas exist, because creating one syncs its files in every
    // flush class.
    Waits.until("the first record on every replica", () -> isLevel(cluster));
    Set<Long> pids =
        cluster.nodes().stream()
            .map(node -> cluster.pid(node).orElse(ProcessHandle.current().pid()))
            .collect(Collectors.toSet());
    try (SyncTrace trace = new SyncTrace(pids, directory)) {
      for (long pid : pids) {
        trace.awaitAttached(pid);
      }
      for (int i = 0; i < APPENDS; i++) {
        log.append(RECORD.getBytes(ISO_8859_1)).get();
      }
      return trace.finish();
    }
  }

  private static boolean isLevel(Cluster cluster) {
    return cluster.describe("t").stream()
        .map(topic -> topic.partitions().get(0).replicaStates())
        .anyMatch(all -> all.size() == NODES && all.stream().allMatch(one -> one.logEnd() > 0));
  }

  private static int acknowledging(LogBackend backend) {
    return backend.protocol(Settings.defaults()) == ReplicationProtocol.IN_SYNC_SET
        ? NODES
        : NODES / 2 + 1;
  }

  private static boolean has(LogBackend backend, Feature feature) {
    return !backend.missingFeatures().containsKey(feature);
  }

  /**
   * The sync calls of one node.
   *
   * @param ofLog the highest number of calls on any single file that holds records
   * @param ofAll the total number of calls on all of the node's files and directories
   */
  private record Syncs(long ofLog, long ofAll) {
    static Syncs under(Path dataDir, Map<Path, Long> calls) throws IOException {
      long ofLog = 0;
      long ofAll = 0;
      for (Map.Entry<Path, Long> file : calls.entrySet()) {
        if (file.getKey().startsWith(dataDir)) {
          ofAll += file.getValue();
          ofLog = Math.max(ofLog, holdsRecords(file.getKey()) ? file.getValue() : 0);
        }
      }
      return new Syncs(ofLog, ofAll);
    }

    private static boolean holdsRecords(Path file) throws IOException {
      if (Files.isDirectory(file)) {
        return false;
      }
      try (InputStream in = Files.newInputStream(file)) {
        return new String(in.readNBytes(SEARCHED_BYTES), ISO_8859_1).contains(RECORD);
      } catch (NoSuchFileException renamedCheckpoint) {
        return false;
      }
    }
  }
}
