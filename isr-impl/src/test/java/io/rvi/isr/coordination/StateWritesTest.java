package io.rvi.isr.coordination;

import static io.rvi.isr.coordination.CoordinationTest.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.isr.protocol.PartitionState;
import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.testkit.LocalZooKeeper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that reads outlast a lost connection and refusals. The test's thread acts as the event
 * loop.
 */
final class StateWritesTest {
  private static final int TIMEOUT_MS = 60_000;
  private static final int WRITES_MAX = 65_536;
  private static final PartitionState STATE = CoordinationTest.state(1, "first");
  private static final VersionedState STORED = new VersionedState(STATE, 0);

  private final Paths paths = new Paths("test");
  private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
  private final List<Runnable> pauses = new ArrayList<>();
  private final List<String> refusals = new ArrayList<>();
  private final StateWrites writes =
      new StateWrites(
          paths, new LoopExecutor(loop::add), new Retries("local", pauses::add, refusals::add));
  private final List<AbandonableZooKeeper> handles = new ArrayList<>();
  private final List<VersionedState> results = new ArrayList<>();
  private LocalZooKeeper server;
  private Session live;

  @BeforeEach
  void storeAState() throws Exception {
    server = LocalZooKeeper.start(1_000);
    live = session(open());
    String path = paths.partition(PARTITION.topic(), PARTITION.partition());
    for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
      create(path.substring(0, end), new byte[0]);
    }
    create(path, StateText.write(path, STATE));
  }

  @AfterEach
  void stop() {
    handles.forEach(AbandonableZooKeeper::abandon);
    server.close();
  }

  @Test
  void shouldAnswerAReadThatArrivesWhenNoMoreWritesMayWait() throws Exception {
    // given
    List<WriteOutcome> refused = new ArrayList<>();
    for (int i = 0; i <= WRITES_MAX; i++) {
      writes.confirm(PARTITION, 0, refused::add);
    }
    assertThat(refused).containsExactly(new WriteOutcome.Unknown());

    // when the writes fail on a closed handle, which spares the server from handling them
    writes.read(PARTITION, results::add);
    writes.connected(closedSession());
    runUntil(() -> refused.size() > WRITES_MAX);
    writes.disconnected();
    writes.connected(live);

    // then
    awaitEarlierReads();
    assertThat(results).containsExactly(STORED);
  }

  @Test
  void shouldKeepOneWaitingReadForACallerThatRetries() throws Exception {
    // given
    Consumer<VersionedState> caller = results::add;
    for (int i = 0; i < WRITES_MAX; i++) {
      writes.read(PARTITION, caller);
    }

    // when
    List<WriteOutcome> outcomes = new ArrayList<>();
    writes.confirm(PARTITION, 0, outcomes::add);
    assertThat(outcomes).as("reads leave room for writes").isEmpty();
    writes.connected(live);

    // then
    awaitEarlierReads();
    assertThat(results).containsExactly(STORED);
    assertThat(outcomes).containsExactly(new WriteOutcome.Committed(0));
  }

  @Test
  void shouldRepeatAReadWhoseFailureArrivesAfterTheReconnect() throws Exception {
    // given a loop that has not yet learned that its session has ended
    writes.connected(closedSession());
    writes.read(PARTITION, results::add);

    // when
    writes.disconnected();
    writes.connected(live);
    runNext();

    // then
    awaitEarlierReads();
    assertThat(results).containsExactly(STORED);
  }

  @Test
  void shouldRepeatRefusedReadsOnceAfterOnePause() throws Exception {
    // given
    writes.connected(live);
    server.intercept(request -> request.setIsThrottled(request.type == OpCode.getData));
    Consumer<VersionedState> caller = results::add;
    for (int i = 0; i < 100; i++) {
      writes.read(PARTITION, caller);
    }
    runUntil(() -> refusals.size() == 100);
    server.intercept(request -> {});
    awaitEarlierReads();
    assertThat(results).as("the results during the pause").isEmpty();

    // when
    assertThat(pauses).hasSize(1);
    pauses.get(0).run();

    // then
    awaitEarlierReads();
    assertThat(results).containsExactly(STORED);
  }

  @Test
  void shouldLeaveAReadToTheReconnectIfItsConnectionHasEnded() throws Exception {
    writes.connected(closedSession());
    writes.read(PARTITION, results::add);
    runNext();

    assertThat(pauses).isEmpty();
    assertThat(refusals).isEmpty();
  }

  /** Relies on ZooKeeper to answer the requests of one session in order. */
  private void awaitEarlierReads() throws InterruptedException {
    while (!loop.isEmpty()) {
      runNext();
    }
    List<VersionedState> last = new ArrayList<>();
    writes.read(PARTITION, last::add);
    runUntil(() -> !last.isEmpty());
  }

  private void runUntil(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      runNext();
    }
  }

  private void runNext() throws InterruptedException {
    Objects.requireNonNull(loop.poll(1, TimeUnit.MINUTES), "no response arrived").run();
  }

  private void create(String path, byte[] content) throws Exception {
    live.handle().create(path, content, new ArrayList<>(Paths.OPEN), CreateMode.PERSISTENT);
  }

  /** Returns a session whose requests fail during the call, because its threads have ended. */
  private Session closedSession() throws Exception {
    AbandonableZooKeeper handle = open();
    handle.abandon();
    assertThat(handle.close(TIMEOUT_MS)).isTrue();
    return session(handle);
  }

  private AbandonableZooKeeper open() throws IOException {
    AbandonableZooKeeper handle =
        AbandonableZooKeeper.open(server.connectString(), TIMEOUT_MS, event -> {});
    handles.add(handle);
    return handle;
  }

  private static Session session(AbandonableZooKeeper handle) {
    return new Session(handle, handle.getSessionId(), TIMEOUT_MS);
  }
}
