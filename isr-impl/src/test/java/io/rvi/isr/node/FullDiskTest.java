package io.rvi.isr.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Flush;
import io.rvi.api.NodeId;
import io.rvi.isr.ResolvedSettings;
import io.rvi.isr.log.LogFailure;
import io.rvi.isr.log.PartitionLog;
import io.rvi.isr.protocol.TopicPartition;
import io.rvi.spi.Endpoint;
import io.rvi.spi.NodeSpec;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs a node's storage repeatedly, and lets the disk become full one operation later in each run.
 * Checks that the node starts once there is space again.
 */
@Tag("slow")
final class FullDiskTest {
  private static final NodeId NODE = new NodeId(1);
  private static final UUID CLUSTER = new UUID(2, 2);
  private static final ReplicaName KEPT = replica(0);
  private static final ReplicaName REMOVED = replica(1);
  private static final int BATCHES = 30;

  /** What happened to the directory before the start that runs out of space. */
  enum Mishap {
    KILL,
    LOST_TAIL,
    LOST_HEADER,
    FLIPPED_BIT
  }

  @TempDir Path temp;

  private final StallingDisk disk = new StallingDisk();
  private int run;
  private long written;
  private @Nullable UUID storageId;

  private static ReplicaName replica(int partition) {
    return new ReplicaName(new TopicPartition("t", partition), new UUID(1, 1));
  }

  private Path directory() {
    return temp.resolve("run-" + run);
  }

  private NodeStorage open(Flush flush, String bootToken) throws LogFailure {
    Endpoint endpoint = new Endpoint("127.0.0.1", 1);
    NodeSpec spec =
        new NodeSpec(
            "c",
            NODE,
            endpoint,
            Map.of(NODE, endpoint),
            directory(),
            Map.of(),
            Settings.defaults());
    NodeSettings settings =
        ResolvedSettings.of(
            Map.of("flush", flush.name().toLowerCase(Locale.ROOT), "log.segment.bytes", "1KiB"));
    return NodeStorage.open(disk, spec, settings, bootToken, Runnable::run, Runnable::run);
  }

  private static PartitionLog log(NodeStorage storage, ReplicaName name) {
    return Objects.requireNonNull(storage.found().get(name)).log();
  }

  private void append(NodeStorage storage) throws Exception {
    log(storage, KEPT).startEpoch(1, () -> {});
    for (int i = 0; i < BATCHES; i++) {
      log(storage, KEPT).appendAsLeader(FreshBatchesTest.batch().bytes(), 1, 1_000);
      written = log(storage, KEPT).endOffset();
    }
  }

  @Test
  void shouldKeepItsRecordsAndIdentityWhereverItsFirstLifeEnded() throws Exception {
    boolean filled = true;
    for (; filled; run++) {
      written = 0;
      storageId = null;
      disk.fillUpAfter(run);
      try {
        liveOnce();
      } catch (LogFailure e) {
        assertThat(e).hasMessageContaining("No space left");
      }
      filled = disk.freeSpace();

      NodeStorage again = open(Flush.GROUP, "boot-1");
      if (written > 0) {
        assertThat(again.storageId()).as("run %d", run).isEqualTo(storageId);
        assertThat(again.clusterId()).isEqualTo(CLUSTER);
        assertThat(log(again, KEPT).endOffset()).as("run %d", run).isGreaterThanOrEqualTo(written);
      }
      again.closeClean();
    }
    assertThat(run).isGreaterThan(BATCHES);
  }

  private void liveOnce() throws Exception {
    NodeStorage storage = open(Flush.GROUP, "boot-1");
    try {
      storageId = storage.storageId();
      storage.bind(CLUSTER);
      storage.create(List.of(KEPT, REMOVED));
      append(storage);
      log(storage, REMOVED).close();
      storage.found().remove(REMOVED);
      storage.remove(REMOVED, 2);
      storage.closeClean();
    } finally {
      storage.abandon();
    }
  }

  @ParameterizedTest
  @EnumSource(Mishap.class)
  void shouldStartAgainWhereverTheStartAfterAPowerLossEnded(Mishap mishap) throws Exception {
    boolean filled = true;
    for (; filled; run++) {
      NodeStorage first = open(Flush.NONE, "boot-1");
      first.create(List.of(KEPT));
      append(first);
      first.abandon();
      strike(mishap);

      disk.fillUpAfter(run);
      try {
        startAndStop();
      } catch (LogFailure e) {
        assertThat(e).hasMessageContaining("No space left");
      }
      filled = disk.freeSpace();

      UUID repaired = startAndStop();
      assertThat(repaired).as("run %d", run).isNotEqualTo(first.storageId());
      assertThat(startAndStop()).as("run %d", run).isEqualTo(repaired);
    }
    assertThat(run).isGreaterThan(1);
  }

  private UUID startAndStop() throws LogFailure {
    NodeStorage storage = open(Flush.NONE, "boot-2");
    try {
      storage.closeClean();
    } finally {
      storage.abandon();
    }
    return storage.storageId();
  }

  private void strike(Mishap mishap) throws IOException {
    List<Path> segments;
    try (Stream<Path> files =
        Files.list(directory().resolve(NodeStorage.LOGS).resolve(KEPT.toString()))) {
      segments = files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
    assertThat(segments).hasSizeGreaterThan(1);
    Path segment = segments.get(mishap == Mishap.FLIPPED_BIT ? 0 : segments.size() - 1);
    byte[] bytes = Files.readAllBytes(segment);
    if (mishap == Mishap.FLIPPED_BIT) {
      bytes[bytes.length / 2] ^= 1;
    }
    int length =
        switch (mishap) {
          case LOST_TAIL -> bytes.length - 1;
          case LOST_HEADER -> 0;
          case KILL, FLIPPED_BIT -> bytes.length;
        };
    Files.write(segment, Arrays.copyOf(bytes, length));
  }
}
