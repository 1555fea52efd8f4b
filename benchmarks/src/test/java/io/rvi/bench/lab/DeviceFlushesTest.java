package io.rvi.bench.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.ReplicatedLog;
import io.rvi.bench.host.SimulatedDisk;
import io.rvi.bench.os.RealDisk;
import io.rvi.bench.remote.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the flushes that the simulated disk charges against those that reach a loop device. */
@Tag("clusters")
final class DeviceFlushesTest {
  private static final int NODES = 3;
  private static final int APPENDS = 200;

  /** With this size, every append changes both of Kafka's indexes. */
  private static final int RECORD_BYTES = 4_096;

  /** Flushes for each append. It allows for checkpoints and ext4's periodic commits. */
  private static final double TOLERANCE = 0.4;

  /** The field of a block device's {@code stat} that counts completed flushes, from 1. */
  private static final int FLUSHES_FIELD = 16;

  @TempDir Path directory;

  private record Flushes(long charged, long ofDevice) {}

  @BeforeEach
  void needLoopDevices() {
    Waits.assume(LoopVolume.unavailable(directory));
  }

  @ParameterizedTest
  @CsvSource({"raft, group, 1", "isr, group, 2", "kafka, each, 6"})
  void shouldChargeWhatTheDeviceFlushes(String backend, String flush, int expected)
      throws Exception {
    try (Lab lab = Lab.open(directory, simulated())) {
      Cluster cluster = lab.start(spec(backend, flush).withVolumes(Volumes.LOOP_MOUNTS));
      assertThat(RealDisk.of(cluster.dataDir(cluster.nodes().get(0))))
          .isEqualTo(new RealDisk(true, true));

      Flushes flushes = ofAppends(cluster);

      double charged = (double) flushes.charged() / APPENDS / NODES;
      double ofDevice = (double) flushes.ofDevice() / APPENDS / NODES;
      System.out.printf("%s: charged %.2f, device %.2f%n", backend, charged, ofDevice);
      assertThat(charged).isCloseTo(ofDevice, within(TOLERANCE));
      assertThat(charged).isCloseTo(expected, within(TOLERANCE));
    }
  }

  @Test
  void shouldLeaveTheDeviceAloneUnlessItCanFail() throws Exception {
    try (SmallDisk disk = SmallDisk.in(directory);
        Lab lab = Lab.open(disk.volume().mountPoint(), simulated())) {
      Flushes flushes = ofAppends(lab.start(spec("isr", "group")));

      assertThat(flushes.charged()).isGreaterThanOrEqualTo(2L * APPENDS * NODES);
      assertThat((double) flushes.ofDevice() / APPENDS / NODES).isLessThan(TOLERANCE);
    }
  }

  private static Testbed simulated() throws IOException {
    return new Testbed(Fleet.NONE, SimulatedDisk.of("1ms"));
  }

  private static ClusterSpec spec(String backend, String flush) {
    return ClusterSpec.of(backend, NODES, Topology.PROCESSES)
        .withSettings(Map.of("flush", flush, "failureDetection", "3s", "request.deadline", "60s"))
        .startingOften();
  }

  /** Each append reaches all replicas before the next, so that no two share a sync. */
  private Flushes ofAppends(Cluster cluster) throws Exception {
    LogClient client = cluster.connect("client", Map.of());
    client.createTopic("t", 1, NODES).get();
    ReplicatedLog log = client.open("t", 0);
    ChargedFlushes charges = new ChargedFlushes(directory);
    append(cluster, log);
    Flushes before = count(cluster, charges);
    for (int i = 0; i < APPENDS; i++) {
      append(cluster, log);
    }
    Flushes after = count(cluster, charges);
    return new Flushes(after.charged() - before.charged(), after.ofDevice() - before.ofDevice());
  }

  private static void append(Cluster cluster, ReplicatedLog log) throws Exception {
    log.append(new byte[RECORD_BYTES]).get();
    Waits.until("the record on every replica", () -> isLevel(cluster));
  }

  private static boolean isLevel(Cluster cluster) {
    return cluster.describe("t").stream()
        .map(topic -> topic.partitions().get(0).replicaStates())
        .anyMatch(
            all ->
                all.size() == NODES
                    && all.stream().map(one -> one.logEnd()).distinct().count() == 1);
  }

  private static Flushes count(Cluster cluster, ChargedFlushes charges) throws Exception {
    long charged = 0;
    long ofDevice = 0;
    for (NodeId node : cluster.nodes()) {
      charged += charges.of(cluster.pid(node).orElseThrow());
      ofDevice += deviceFlushes(cluster.dataDir(node));
    }
    return new Flushes(charged, ofDevice);
  }

  private static long deviceFlushes(Path directory) throws IOException {
    Path device = Path.of(Files.getFileStore(directory).name()).getFileName();
    String[] fields =
        Files.readString(Path.of("/sys/block/" + device + "/stat")).strip().split(" +", -1);
    assumeTrue(fields.length >= FLUSHES_FIELD, "Linux counts flushes from version 5.5 on");
    return Long.parseLong(fields[FLUSHES_FIELD - 1]);
  }
}
