package io.rvi.reference.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.rvi.api.Appended;
import io.rvi.api.Batch;
import io.rvi.api.Consistency;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NodeId;
import io.rvi.api.NotCommittedException;
import io.rvi.api.ReplicatedLog;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.reference.kv.ScriptedStore.Fate;
import io.rvi.spi.ClientSpec;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Endpoint;
import io.rvi.spi.Settings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the log under faults that real servers produce only by chance. */
@Tag("slow")
final class KvClientTest {
  private static final Map<String, String> PATIENT = Map.of("request.deadline", "60s");
  private static final Map<String, String> HASTY = Map.of("request.deadline", "1s");

  private final ScriptedStore store = new ScriptedStore();
  private final List<KvClient> clients = new ArrayList<>();

  @BeforeEach
  void createTopic() {
    client(PATIENT, 0).createTopic("t", 1, 2).join();
  }

  @AfterEach
  void closeClients() {
    clients.forEach(KvClient::close);
  }

  @ParameterizedTest
  @EnumSource(names = {"REQUEST_LOST", "RESPONSE_LOST", "LATE"})
  void shouldStoreARetriedBatchOnce(Fate fate) {
    ReplicatedLog log = log(PATIENT);
    script(fate, fate);

    assertThat(append(log, "a").join().offset()).isZero();
    assertThat(append(log, "b").join().offset()).isOne();

    assertThat(texts(log)).containsExactly("a", "b");
  }

  @Test
  void shouldFollowANewLeaderWhileTheOldOneIsSilent() throws Exception {
    // With these settings, an attempt times out only after the request's deadline.
    ReplicatedLog log = log(Map.of("request.deadline", "60s", "failureDetection", "1min"));
    script(Fate.SILENT);
    CompletableFuture<Appended> append = append(log, "a");
    store.silenced.await();

    append(log(PATIENT), "other").join();
    store.elect(2);

    assertThat(append.join()).isEqualTo(new Appended(0, 2));
    assertThat(texts(log)).containsExactly("a", "other");
  }

  @Test
  void shouldNotMistakeAnAbandonedBatchForTheNext() {
    ReplicatedLog log = log(HASTY);
    script(Fate.SILENT);

    assertThat(failure(append(log, "a"))).isInstanceOf(UnknownOutcomeException.class);
    assertThat(append(log, "b").join().offset()).isOne();

    assertThat(texts(log)).containsExactly("a", "b");
  }

  @Test
  void shouldNeverSendWhatItReportedAsNotCommitted() {
    ReplicatedLog log = log(HASTY);
    append(log, "a").join();
    store.elect(0);
    script(Fate.REQUEST_LOST);

    LogException sent = failure(append(log, "sent"));
    LogException held = failure(append(log, "held"));
    store.elect(1);
    append(log, "b").join();

    assertThat(sent).isInstanceOf(UnknownOutcomeException.class);
    assertThat(held).isInstanceOf(NotCommittedException.class);
    assertThat(held.code()).isEqualTo(ErrorCode.NO_LEADER);
    assertThat(texts(log)).containsExactly("a", "b");
  }

  @Test
  void shouldCallARefusalUnknownAfterAnAttemptThatMayHaveCommitted() {
    script(Fate.RESPONSE_LOST, Fate.FULL);

    LogException failure = failure(append(log(PATIENT), "a"));

    assertThat(failure).isInstanceOf(UnknownOutcomeException.class);
    assertThat(failure.code()).isEqualTo(ErrorCode.STORAGE);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldKeepEachProducersOrderUnderRandomFaults(long seed) {
    Random random = new Random(seed);
    List<Fate> faults = List.of(Fate.REQUEST_LOST, Fate.RESPONSE_LOST, Fate.LATE);
    store.script(() -> random.nextInt(4) > 0 ? Fate.DELIVERED : faults.get(random.nextInt(3)));
    Map<String, String> small = Map.of("request.deadline", "60s", "batchBytes", "32B");
    List<ReplicatedLog> logs = List.of(log(small), log(small), log(small));

    List<CompletableFuture<Appended>> appends =
        IntStream.range(0, 300).mapToObj(i -> append(logs.get(i % 3), "r" + i)).toList();

    List<Long> offsets = appends.stream().map(append -> append.join().offset()).toList();
    List<String> texts = texts(log(PATIENT));
    assertThat(texts).hasSize(300);
    for (int i = 0; i < 300; i++) {
      assertThat(texts.get(offsets.get(i).intValue())).isEqualTo("r" + i);
      assertThat(offsets.get(i)).isGreaterThan(i < 3 ? -1 : offsets.get(i - 3));
    }
  }

  @Test
  void shouldFindEveryOffsetAmongUnevenBatches() {
    ReplicatedLog log = log(PATIENT);
    Random random = new Random(1);
    int count = 0;
    for (int burst = 0; burst < 60; burst++) {
      for (int i = burst % 20 == 7 ? 200 : 0; i > 0; i--) {
        var unused = append(log, "r" + count++);
      }
      append(log, "r" + count++).join();
    }
    List<Integer> offsets = new ArrayList<>(IntStream.range(0, count).boxed().toList());
    Collections.shuffle(offsets, random);

    for (int offset : offsets) {
      Batch batch = log.read(offset, 1, Consistency.COMMITTED).join();
      assertThat(batch.records()).hasSize(1);
      assertThat(new String(batch.records().get(0).payload(), UTF_8)).isEqualTo("r" + offset);
    }
  }

  @Test
  void shouldDeleteWhatExceedsRetentionWhoeverWroteIt() {
    ReplicatedLog earlier = log(PATIENT);
    for (int i = 0; i < 600; i++) {
      append(earlier, "small").join();
    }
    ReplicatedLog log = client(PATIENT, 100_000).open("t", 0);

    for (int i = 0; i < 20; i++) {
      log.append(new byte[10_000]).join();
    }

    assertThat(log.startOffset().join()).isEqualTo(610);
    assertThat(store.keys()).as("ten batches, the head and the topic").isEqualTo(12);
    assertThat(log.read(610, 1 << 20, Consistency.COMMITTED).join().records()).hasSize(10);
    assertThat(failure(log.read(609, 1, Consistency.COMMITTED)))
        .hasMessageContaining("610 to 620")
        .hasMessageContaining("retention");
  }

  @Test
  void shouldCallABatchUnknownIfItWasDeletedBeforeTheRetry() throws Exception {
    ReplicatedLog log = log(Map.of("request.deadline", "60s", "failureDetection", "1min"));
    script(Fate.SILENT);
    CompletableFuture<Appended> append = append(log, "a");
    store.silenced.await();

    client(PATIENT, 1_000).open("t", 0).append(new byte[2_000]).join();
    store.elect(2);

    assertThat(failure(append)).isInstanceOf(UnknownOutcomeException.class);
    assertThat(append(log, "b").join().offset()).isEqualTo(2);
  }

  @Test
  void shouldLookForALostLeaderWithoutWaitingForATick() {
    KvClient client = client(PATIENT, 0);
    Router router = client.router;

    CompletableFuture<Integer> polls =
        CompletableFuture.completedFuture(router)
            .thenComposeAsync(
                any ->
                    router
                        .call(CompletableFuture::completedFuture)
                        .thenApply(
                            leader -> {
                              router.sawEpoch(2);
                              int before = store.polls();
                              var unused = router.call(CompletableFuture::completedFuture);
                              return store.polls() - before;
                            }),
                client.loop::execute);

    assertThat(polls.join()).isEqualTo(2);
  }

  @Test
  void shouldRefuseAnUnsupportedReadWithoutALeader() {
    ReplicatedLog log = client(HASTY, false, 0).open("t", 0);
    store.elect(0);

    assertThat(failure(log.read(0, 1, Consistency.LINEARIZABLE)).code())
        .isEqualTo(ErrorCode.UNSUPPORTED);
    assertThat(failure(log.highWatermark(Consistency.LINEARIZABLE)).code())
        .isEqualTo(ErrorCode.UNSUPPORTED);
  }

  private void script(Fate... first) {
    Deque<Fate> fates = new ArrayDeque<>(List.of(first));
    store.script(() -> Objects.requireNonNullElse(fates.poll(), Fate.DELIVERED));
  }

  private KvClient client(Map<String, String> given, long retentionBytes) {
    return client(given, true, retentionBytes);
  }

  private KvClient client(Map<String, String> given, boolean canLinearize, long retentionBytes) {
    Endpoint unused = new Endpoint("127.0.0.1", 1);
    Map<NodeId, Endpoint> nodes = Map.of(new NodeId(1), unused, new NodeId(2), unused);
    Settings settings = Settings.resolve(CommonSettings.all(), given);
    KvClient client =
        new KvClient(
            new ClientSpec("test", "client", nodes, settings), store, canLinearize, retentionBytes);
    clients.add(client);
    return client;
  }

  private ReplicatedLog log(Map<String, String> given) {
    return client(given, 0).open("t", 0);
  }

  private static CompletableFuture<Appended> append(ReplicatedLog log, String text) {
    return log.append(text.getBytes(UTF_8));
  }

  private static LogException failure(CompletableFuture<?> operation) {
    return (LogException) Objects.requireNonNull(catchThrowable(operation::join).getCause());
  }

  private static List<String> texts(ReplicatedLog log) {
    List<String> texts = new ArrayList<>();
    for (long end = log.highWatermark(Consistency.COMMITTED).join(); texts.size() < end; ) {
      log.read(texts.size(), 1 << 20, Consistency.COMMITTED)
          .join()
          .records()
          .forEach(record -> texts.add(new String(record.payload(), UTF_8)));
    }
    return texts;
  }
}
