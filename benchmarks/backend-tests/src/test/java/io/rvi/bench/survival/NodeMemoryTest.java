package io.rvi.bench.survival;

import static io.rvi.bench.survival.Scene.HEAP_MIB;
import static io.rvi.bench.survival.Scene.N1;
import static io.rvi.bench.survival.Scene.N2;
import static io.rvi.bench.survival.Scene.N3;
import static io.rvi.bench.survival.Scene.SPEC;
import static io.rvi.bench.survival.Scene.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogClient;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.TopicDescription;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.bench.host.Party;
import io.rvi.bench.lab.JvmSpec;
import io.rvi.bench.lab.LoopVolume;
import io.rvi.bench.lab.Volumes;
import io.rvi.bench.lab.Waits;
import io.rvi.bench.lab.Wiring;
import io.rvi.bench.link.Delay;
import io.rvi.bench.link.Direction;
import io.rvi.bench.link.Link;
import io.rvi.bench.link.LinkShape;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Makes more data wait at a Raft node than its memory holds, in each of the ways that it can. */
@Tag("clusters")
class NodeMemoryTest {
  private static final int MIB = 1 << 20;
  private static final int MANY_PARTITIONS = 16;
  private static final int RECORD_BYTES = 64 << 10;
  private static final int IN_FLIGHT = 32;

  /** Records of twice the heap's size in all. */
  private static final int BACKLOG = 2 * HEAP_MIB * (MIB / RECORD_BYTES);

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(ints = {1, MANY_PARTITIONS})
  void shouldCatchUpWithARestartedLeaderThatCommitsNothingMeanwhile(int partitions)
      throws Exception {
    try (Scene scene = new Scene(directory, SPEC, partitions)) {
      scene.cluster.stop(N3);
      scene.append(scene.client, BACKLOG, RECORD_BYTES, IN_FLIGHT);
      scene.cluster.stop(N1);
      scene.cluster.stop(N2);

      scene.cluster.start(N2);
      scene.cluster.start(N3);

      scene.append(scene.client, partitions, 1, IN_FLIGHT);
      scene.awaitRecords(N3, BACKLOG + partitions);
    }
  }

  @Test
  void shouldReplayALogLargerThanTheHeapWithoutAnElection() throws Exception {
    try (Scene scene = new Scene(directory, SPEC, 1)) {
      scene.append(scene.client, BACKLOG, RECORD_BYTES, IN_FLIGHT);
      scene.awaitRecords(N3, BACKLOG);

      scene.cluster.stop(N3);
      scene.cluster.start(N3);

      scene.awaitRecords(N3, BACKLOG);
    }
  }

  @Test
  void shouldMakeLeadersWaitWhileAFollowersDiskHangs() throws Exception {
    Waits.assume(LoopVolume.unavailable(directory));
    try (Scene scene =
        new Scene(directory, SPEC.withVolumes(Volumes.LOOP_MOUNTS), MANY_PARTITIONS)) {
      LoopVolume disk = scene.cluster.volume(N3).orElseThrow();
      disk.freeze();
      try {
        scene.append(scene.client, 2 * HEAP_MIB, MIB, 8);
      } finally {
        disk.thaw();
      }

      scene.awaitRecords(N3, 2 * HEAP_MIB);
      assertThat(scene.cluster.status(N1).detail()).as("a slow disk is not silence").isEmpty();
    }
  }

  @Test
  void shouldMakeProducersWaitWhileTheyOutrunTheReplication() throws Exception {
    try (Scene scene = new Scene(directory, SPEC.withWiring(Wiring.PROXIED), MANY_PARTITIONS)) {
      for (NodeId follower : List.of(N2, N3)) {
        scene
            .links()
            .shape(Party.node(N1), Party.node(follower), new LinkShape(Delay.NONE, 30 * MIB));
      }
      LogClient producer =
          scene.cluster.connect("flood", Map.of("inFlight", "16", "pendingBytes", "512MiB"));

      scene.append(producer, 2 * HEAP_MIB, MIB, 2 * HEAP_MIB);

      scene.awaitRecords(N1, 2 * HEAP_MIB);
    }
  }

  /** Nothing commits here, so no append can get its memory by waiting for another one's. */
  @Test
  void shouldAdmitAPartitionsAppendsWhileAnothersLargeRecordsWaitForFollowers() throws Exception {
    try (Scene scene = withoutFailover(2)) {
      List<ReplicatedLog> small = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        small.add(scene.cluster.connect("small" + i, Map.of()).open(TOPIC, 1));
        scene.await(small.get(i).append(new byte[1]));
      }
      scene.append(scene.client, 1, 1, 1);
      throttleFollowers(scene);
      for (int i = 0; i < 5; i++) {
        var unused = scene.client.open(TOPIC, 0).append(new byte[MIB]);
      }
      Waits.until("large records fill their share", () -> partition(scene, 0).logEnd() >= 3);

      for (ReplicatedLog log : small) {
        var unused = log.append(new byte[1]);
      }

      Waits.until("the leader has them all", () -> partition(scene, 1).logEnd() == 24);
      assertThat(partition(scene, 0).highWatermark()).isOne();
    }
  }

  @Test
  void shouldCountAnExpiredAppendAsPendingUntilItIsAnswered() throws Exception {
    try (Scene scene = withoutFailover(1)) {
      Map<String, String> hasty = Map.of("request.deadline", "3s", "pendingBytes", "1MiB");
      ReplicatedLog log = scene.cluster.connect("hasty", hasty).open(TOPIC, 0);
      Waits.until("an append succeeds", () -> scene.await(failure(log, 1)) == null);
      throttleFollowers(scene);

      assertThat(scene.await(failure(log, MIB))).isInstanceOf(UnknownOutcomeException.class);
      assertThat(scene.await(failure(log, 1)))
          .isInstanceOfSatisfying(
              NotCommittedException.class,
              refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.OVERLOADED));

      scene.links().healAll();
      Waits.until("all of pendingBytes is free", () -> scene.await(failure(log, MIB)) == null);
    }
  }

  /** The slow uploads ask for more than the whole bound for uploads. */
  @Test
  void shouldServeLargeRecordsWhileMoreClientsUploadSlowlyThanItHasMemoryFor() throws Exception {
    try (Scene scene = withoutFailover(1)) {
      List<Party> parties = new ArrayList<>();
      List<ReplicatedLog> logs = new ArrayList<>();
      for (int i = 0; i < HEAP_MIB / 4 + 4; i++) {
        parties.add(Party.client("slow" + i));
        logs.add(scene.cluster.connect("slow" + i, Map.of()).open(TOPIC, 0));
        scene.await(logs.get(i).append(new byte[1]));
        scene.links().shape(parties.get(i), Party.node(N1), new LinkShape(Delay.NONE, 40_000));
      }
      List<CompletableFuture<Appended>> uploads =
          logs.stream().map(log -> log.append(new byte[MIB])).toList();
      for (Party party : parties) {
        Waits.until(
            party + " needs more than its first part",
            () -> scene.links().traffic(party, Party.node(N1)).passedBytes() > MIB / 3);
      }

      scene.append(scene.client, 3, MIB, 1);

      assertThat(uploads).noneMatch(CompletableFuture::isDone);
    }
  }

  /**
   * Starts a cluster whose leader outlasts a test's slow links. A split first vote costs one
   * election timeout, which must therefore fit in the deadline for creating the topic.
   */
  private Scene withoutFailover(int partitions) throws Exception {
    Map<String, String> patient = new HashMap<>(SPEC.settings());
    patient.put("failureDetection", "60s");
    return new Scene(directory, SPEC.withSettings(patient).withWiring(Wiring.PROXIED), partitions);
  }

  private static void throttleFollowers(Scene scene) {
    for (NodeId follower : List.of(N2, N3)) {
      scene.links().shape(Party.node(N1), Party.node(follower), new LinkShape(Delay.NONE, 4_000));
    }
  }

  private static CompletableFuture<@Nullable Throwable> failure(ReplicatedLog log, int bytes) {
    return log.append(new byte[bytes]).handle((appended, failure) -> failure);
  }

  private static TopicDescription.Partition partition(Scene scene, int number) throws Exception {
    return scene.await(scene.client.describe(TOPIC)).partitions().get(number);
  }

  /** By its own choice, G1 would give each of these records twice its size. */
  @Test
  void shouldKeepItsBoundsUnderTheCollectorOfMeasurements() throws Exception {
    int partitions = 24;
    int records = 20 * partitions;
    JvmSpec jvm = new JvmSpec(160, JvmSpec.DEFAULT.flags()).withShortPauses();
    try (Scene scene =
        new Scene(directory, SPEC.withJvm(jvm.withoutOptimizingCompiler()), partitions)) {
      scene.cluster.stop(N3);
      scene.append(scene.client, records / 2, MIB, 2 * partitions);

      scene.cluster.start(N3);
      List<CompletableFuture<?>> reads = new ArrayList<>();
      for (String consumer : List.of("one", "two")) {
        LogClient reader = scene.cluster.connect(consumer, Map.of());
        for (int i = 0; i < records / 2; i++) {
          ReplicatedLog log = reader.open(TOPIC, i % partitions);
          reads.add(log.read(i / partitions, MIB, Consistency.COMMITTED).thenAccept(any -> {}));
        }
      }
      scene.append(scene.client, records / 2, MIB, 2 * partitions);

      scene.await(CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new)));
      scene.awaitRecords(N3, records);
    }
  }

  @Test
  void shouldServeAConsumerWhileOthersHaveStoppedReading() throws Exception {
    readBesideOthers(RECORD_BYTES, link -> link.silence(Direction.BACKWARD));
  }

  /** The slow consumers need longer for one reply than the healthy one's deadline. */
  @Test
  void shouldServeLargeRecordsToAConsumerWhileOthersReadSlowly() throws Exception {
    readBesideOthers(
        MIB / 2, link -> link.shape(Direction.BACKWARD, new LinkShape(Delay.NONE, 4_000)));
  }

  private void readBesideOthers(int recordBytes, Consumer<Link> impair) throws Exception {
    try (Scene scene = new Scene(directory, SPEC.withWiring(Wiring.PROXIED), 1)) {
      scene.append(scene.client, 12 * MIB / recordBytes, recordBytes, IN_FLIGHT);
      List<CompletableFuture<Boolean>> others = new ArrayList<>();
      for (int i = 0; i < 16; i++) {
        others.addAll(startImpairedReads(scene, "other" + i, impair));
      }

      ReplicatedLog healthy = scene.client.open(TOPIC, 0);
      for (int i = 0; i < 20; i++) {
        assertThat(scene.await(healthy.read(0, 8 * MIB, Consistency.COMMITTED)).records())
            .isNotEmpty();
        scene.append(scene.client, 1, 1, 1);
      }

      scene.links().healAll();
      for (CompletableFuture<Boolean> foundNothing : others) {
        assertThat(scene.await(foundNothing)).isFalse();
      }
    }
  }

  /** Starts more large reads on a patient client than its link and its sockets can buffer. */
  private static List<CompletableFuture<Boolean>> startImpairedReads(
      Scene scene, String name, Consumer<Link> impair) throws Exception {
    Map<String, String> patient =
        Map.of("request.deadline", "7m", "raft.client.rpc.request.timeout", "7m");
    ReplicatedLog log = scene.cluster.connect(name, patient).open(TOPIC, 0);
    scene.await(log.read(0, 1, Consistency.COMMITTED));
    Party client = Party.client(name);
    impair.accept(scene.links().link(client, Party.node(N1)).orElseThrow());
    long before = scene.links().traffic(client, Party.node(N1)).passedBytes();
    List<CompletableFuture<Boolean>> reads = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      Consistency consistency = i % 2 == 0 ? Consistency.COMMITTED : Consistency.LINEARIZABLE;
      reads.add(log.read(0, 8 * MIB, consistency).thenApply(batch -> batch.records().isEmpty()));
    }
    Waits.until(
        "the reads have been sent",
        () -> scene.links().traffic(client, Party.node(N1)).passedBytes() > before);
    return reads;
  }
}
