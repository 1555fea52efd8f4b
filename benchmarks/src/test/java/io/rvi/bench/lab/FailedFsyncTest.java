package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.LogClient;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.os.Commands;
import io.rvi.spi.NodeStatus;
import io.rvi.spi.OfflineLog;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a disk whose fsync fails for a while and then works again. The kernel drops the data that
 * it could not write and reports the error once, so a later successful fsync says nothing about the
 * earlier bytes.
 *
 * <p>The node's file system is a sparse image on another file system. While the outer one is full,
 * writes to blocks that the image has not allocated yet are lost.
 */
@Tag("clusters")
class FailedFsyncTest {
  private static final int RECORD_BYTES = 65_536;

  /** Enough appends to exceed the space that any backend preallocates on disk. */
  private static final int APPENDS_MAX = 2_000;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"isr", "raft"})
  void shouldAcknowledgeNothingMoreOnceAnFsyncFailedThoughLaterOnesEndWell(String backend)
      throws Exception {
    // given a log on a single disk, so that no replica can hide the failure
    Map<String, String> settings = Map.of("flush", "group", "request.deadline", "20s");
    try (StackedVolume volumes = StackedVolume.withoutJournal(directory);
        Lab lab = Lab.open(volumes.disk().mountPoint())) {
      Cluster cluster =
          lab.start(ClusterSpec.of(backend, 1, Topology.EMBEDDED).withSettings(settings));
      NodeId node = cluster.nodes().get(0);
      LogClient client = cluster.connect("client", Map.of());
      client.createTopic("t", 1, 1).get();
      ReplicatedLog log = client.open("t", 0);
      log.append(record(0)).get();

      // Flush all other dirty data, so that only the log's writes are lost.
      Path disk = volumes.disk().mountPoint();
      Commands.run("sync", "-f", disk.toString());

      // when
      volumes.below().fill();
      int acknowledged = 1;
      while (isAcknowledged(log, acknowledged)) {
        acknowledged++;
        assertThat(acknowledged).as("appends to a full disk").isLessThan(APPENDS_MAX);
      }
      volumes.below().unfill();
      writeAndFsync(disk.resolve("probe"));

      // then
      assertThat(isAcknowledged(log, acknowledged + 1)).isFalse();
      NodeStatus status = cluster.status(node);
      assertThat(status.state()).as("%s", status).isEqualTo(NodeStatus.State.FAILED);
      assertThat(status.detail()).containsAnyOf("No space left on device", "Input/output error");

      // and the records that were acknowledged before the disk filled up are on the disk. Later
      // records may be missing, because Linux 6 reports the first lost write only at the following
      // fsync.
      cluster.kill(node);
      // Remount first. Until then, Linux serves the lost blocks from memory or refuses to read
      // them.
      cluster.zooKeeper().ifPresent(FailedFsyncTest::killAll);
      volumes.disk().remount();
      try (OfflineLog left = cluster.backend().readOffline(cluster.dataDir(node), "t", 0)) {
        assertThat(left.next().orElseThrow().payload()).isEqualTo(record(0));
      }
    }
  }

  private static byte[] record(int number) {
    byte[] payload = new byte[RECORD_BYTES];
    new SplittableRandom(number).nextBytes(payload);
    return payload;
  }

  private static boolean isAcknowledged(ReplicatedLog log, int number) throws Exception {
    try {
      log.append(record(number)).get();
      return true;
    } catch (ExecutionException e) {
      assertThat(e).hasCauseInstanceOf(LogException.class);
      return false;
    }
  }

  private static void writeAndFsync(Path probe) throws IOException {
    Files.write(probe, new byte[RECORD_BYTES]);
    try (FileChannel file = FileChannel.open(probe, StandardOpenOption.WRITE)) {
      file.force(true);
    }
  }

  private static void killAll(ZooKeeperEnsemble ensemble) {
    IntStream.rangeClosed(1, ensemble.servers()).forEach(ensemble::kill);
  }
}
