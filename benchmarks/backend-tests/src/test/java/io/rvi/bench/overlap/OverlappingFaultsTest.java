package io.rvi.bench.overlap;

import io.rvi.bench.history.RetentionPolicy;
import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.lab.Volumes;
import io.rvi.bench.lab.Wiring;
import io.rvi.spi.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the fault campaign on real processes. System properties select the backend, seed, length,
 * {@code flush} setting and retention.
 */
final class OverlappingFaultsTest {
  static List<String> backends() {
    return List.of(System.getProperty("campaign.backend", "isr,raft").split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("backends")
  @Tag("clusters")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void shouldSurviveAShortCampaign(String backend) throws IOException {
    assertSurvives(backend, 40, 3);
  }

  @ParameterizedTest
  @MethodSource("backends")
  @Tag("nightly")
  @Timeout(value = 4, unit = TimeUnit.HOURS)
  void shouldSurviveALongCampaign(String backend) throws IOException {
    assertSurvives(backend, 200, 6);
  }

  private static void assertSurvives(String backend, int defaultFaults, int defaultRollbacks)
      throws IOException {
    int seed = property("campaign.seed", 1);
    int faults = property("campaign.faults", defaultFaults);
    int rollbacks = property("campaign.rollbacks", defaultRollbacks);
    String flush = System.getProperty("campaign.flush", "group");
    String retention = System.getProperty("campaign.retention", "0B");
    boolean zooKeeper = Lab.backend(backend).services().contains(Service.ZOOKEEPER);
    List<List<Step>> rounds =
        faults == 0 && rollbacks > 0 ? List.of() : Schedule.generate(seed, faults, zooKeeper);
    Path directory =
        Files.createTempDirectory(
            Files.createDirectories(Path.of("target", "campaign").toAbsolutePath()),
            backend + "-seed" + seed + "-");
    System.out.printf(
        "-Dcampaign.backend=%s -Dcampaign.seed=%d -Dcampaign.faults=%d -Dcampaign.rollbacks=%d"
            + " -Dcampaign.flush=%s -Dcampaign.retention=%s%n",
        backend, seed, faults, rollbacks, flush, retention);

    Optional<String> noVolumes = LoopVolume.unavailable(directory);
    List<List<Step>> absences =
        AbsenceSchedule.generate(seed, rounds.size(), zooKeeper, noVolumes.isEmpty());
    List<Step> scenes = RollbackSchedule.generate(seed, rollbacks, zooKeeper, noVolumes.isEmpty());
    ClusterSpec spec =
        cluster(backend, flush, retention)
            .withVolumes(noVolumes.isEmpty() ? Volumes.LOOP_MOUNTS : Volumes.DIRECTORIES);

    Campaign.run(spec, scenes, rounds, absences, directory).forEach(System.out::println);
    noVolumes.ifPresent(
        why -> System.out.println("left out full disks, hung disks and power losses: " + why));
  }

  private static ClusterSpec cluster(String backend, String flush, String retention) {
    Map<String, String> settings =
        new HashMap<>(Map.of("flush", flush, "leader.imbalance.check.interval", "10s"));
    if (!retention.equals("0B")) {
      settings.put(RetentionPolicy.BYTES_KEY, retention);
    }
    if (backend.equals("isr")) {
      // With the default min ISR of 1, a wipe could destroy the only copy of an acknowledged
      // record.
      settings.put("min.insync.replicas", "2");
      settings.put("log.segment.bytes", Layout.SEGMENT_BYTES + "B");
    } else if (backend.equals("raft")) {
      settings.put("raft.server.log.segment.size.max", Layout.SEGMENT_BYTES + "B");
    }
    return ClusterSpec.of(backend, Layout.NODES.size(), Topology.PROCESSES)
        .withWiring(Wiring.PROXIED)
        .withSettings(settings)
        .startingOften();
  }

  private static int property(String key, int fallback) {
    String text = System.getProperty(key, Integer.toString(fallback));
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          key + " must be a 32-bit integer, not \"" + text + "\"", e);
    }
  }
}
