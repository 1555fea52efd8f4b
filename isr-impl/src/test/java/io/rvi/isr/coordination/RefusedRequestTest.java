package io.rvi.isr.coordination;

import static io.rvi.isr.coordination.CoordinationTest.PARTITION;
import static io.rvi.isr.coordination.CoordinationTest.state;
import static io.rvi.isr.coordination.CoordinationTest.topic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.isr.protocol.VersionedState;
import io.rvi.isr.protocol.WriteOutcome;
import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.testkit.LocalZooKeeper;
import io.rvi.isr.testkit.Relay;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests pitfall Z24: a server can refuse any request and keep the connection. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class RefusedRequestTest {
  private static final String ROOT = "/rvi/test";
  private static final int ALWAYS = Integer.MAX_VALUE;

  private LocalZooKeeper zooKeeper;

  @BeforeEach
  void startZooKeeper() {
    zooKeeper = LocalZooKeeper.start(100);
  }

  @AfterEach
  void stopZooKeeper() {
    zooKeeper.close();
  }

  @ParameterizedTest
  @CsvSource({
    "create, /topics",
    "create, /id",
    "getData, /id",
    "sync, ''",
    "addWatch, ''",
    "getData, ''",
    "getChildren, ''",
    "create2, /nodes/1",
    "multi, /controller"
  })
  void shouldRepeatEachRequestOfAFirstStart(String operation, String path) {
    Throttle throttle = throttle(operation, path, 2);

    try (Participant node = controller(zooKeeper.connectString())) {
      createTopic(node);

      assertThat(throttle.seen).hasValueGreaterThan(2);
      assertThat(node.liveNodes()).containsExactly(node.node);
    }
  }

  @ParameterizedTest
  @CsvSource({"getData", "multi"})
  void shouldRepeatEachRequestThatReplacesAnEarlierRegistration(String operation) {
    UUID storage = UUID.randomUUID();
    Participant killed = new Participant(zooKeeper.connectString(), 1, storage, null);
    UUID cluster = killed.start();
    killed.abandon();
    Throttle throttle = throttle(operation, "/nodes/1", 2);

    try (Participant again = new Participant(zooKeeper.connectString(), 1, storage, cluster)) {
      again.start();

      assertThat(throttle.seen).hasValueGreaterThan(2);
      assertThat(zooKeeper.ownerOf(ROOT + "/nodes/1")).isEqualTo(again.sessionId());
    }
  }

  @ParameterizedTest
  @CsvSource({"sync", "getData"})
  void shouldRepeatEachRequestThatReadsAState(String operation) {
    try (Participant node = controller(zooKeeper.connectString())) {
      createTopic(node);
      Throttle throttle = throttle(operation, "/topics/t/0", 2);

      CompletableFuture<VersionedState> read = new CompletableFuture<>();
      node.loop.execute(() -> node.coordination.readState(PARTITION, read::complete));

      assertThat(read.join().version()).isZero();
      assertThat(throttle.seen).hasValue(3);
    }
  }

  @Test
  void shouldLeaveARefusedWriteToItsCaller() {
    try (Participant node = controller(zooKeeper.connectString())) {
      createTopic(node);
      throttle("setData", "/topics/t/0", 1);
      Consumer<Consumer<WriteOutcome>> write =
          out -> node.coordination.changeInSyncSet(PARTITION, state(1, "second"), 0, out);

      assertThat(node.begin(write).join()).isEqualTo(new WriteOutcome.Unknown());
      assertThat(node.begin(write).join()).isEqualTo(new WriteOutcome.Committed(1));
    }
  }

  @Test
  void shouldSeeOtherChangesWhileOneReadIsRefusedAndThatOneAfterwards() {
    try (Participant node = controller(zooKeeper.connectString())) {
      Throttle throttle = new Throttle("getData", ROOT + "/topics/t", ALWAYS);
      long controller = node.sessionId();
      zooKeeper.intercept(
          request -> {
            if (request.sessionId == controller) {
              throttle.accept(request);
            }
          });
      createTopic(node);

      try (Participant second = Participant.started(zooKeeper.connectString(), 2)) {
        Eventually.until(() -> "a second node", () -> node.liveNodes().contains(second.node));
      }
      assertThat(isInStep(node)).as("a caller is turned away, and does not wait").isFalse();
      assertThat(node.topics).isEmpty();

      throttle.times = 0;
      Eventually.until(() -> "the topic", () -> node.topics.containsKey("t"));
      assertThat(isInStep(node)).isTrue();
      assertThat(node.session).isEmpty();
    }
  }

  /** ZooKeeper's client restores the watch by itself, but ignores the response. */
  @Test
  void shouldSeeChangesAfterTheServerRefusedToRestoreTheWatch() {
    try (Relay link = Relay.to(zooKeeper.port());
        Participant node = controller(link.address())) {
      AtomicInteger refused = new AtomicInteger();
      zooKeeper.intercept(
          request -> {
            if (request.type == OpCode.setWatches2) {
              request.setIsThrottled(true);
              refused.incrementAndGet();
            }
          });

      link.drop();
      Eventually.until(() -> "back", () -> node.session.contains("resumed") && isInStep(node));

      assertThat(refused).hasPositiveValue();
      createTopic(node);
    }
  }

  @Test
  void shouldNameADeniedReadThatPreventsTheStart() throws Exception {
    try (Participant first = controller(zooKeeper.connectString());
        Participant second =
            new Participant(zooKeeper.connectString(), 2, UUID.randomUUID(), null)) {
      ZooKeeper handle = Objects.requireNonNull(first.coordination.session()).handle();
      ACL unreadable = new ACL(ZooDefs.Perms.ADMIN, new Id("world", "anyone"));
      handle.setACL(ROOT + "/topics", Collections.singletonList(unreadable), 0);

      assertThatThrownBy(second::start)
          .hasMessageContainingAll(zooKeeper.connectString(), ROOT + "/topics", "NOAUTH", "ACL");
    }
  }

  private static Participant controller(String connectString) {
    Participant node = Participant.started(connectString, 1);
    Eventually.until(() -> "a controller", () -> !node.won.isEmpty());
    return node;
  }

  /** Creates a topic, and waits until the node's watch has reported its partition. */
  private static void createTopic(Participant node) {
    assertThat(node.createTopic(node.won.get(0), topic(), state(1, "first")))
        .isEqualTo(new WriteOutcome.Committed(0));
    node.awaitState(PARTITION, 0);
  }

  private static boolean isInStep(Participant node) {
    CompletableFuture<Boolean> inStep = new CompletableFuture<>();
    node.loop.execute(
        () ->
            node.coordination.whenInStep(
                () -> inStep.complete(true), () -> inStep.complete(false)));
    return inStep.join();
  }

  private Throttle throttle(String operation, String path, int times) {
    Throttle throttle = new Throttle(operation, ROOT + path, times);
    zooKeeper.intercept(throttle);
    return throttle;
  }

  /** Marks the first requests of one kind as a server does when they have queued for too long. */
  private static final class Throttle implements Consumer<Request> {
    /** In a transaction, the first operation follows a type, a flag and an error code. */
    private static final int MULTI_HEADER_BYTES = 9;

    final AtomicInteger seen = new AtomicInteger();
    volatile int times;
    private final String operation;
    private final String path;

    Throttle(String operation, String path, int times) {
      this.operation = operation;
      this.path = path;
      this.times = times;
    }

    @Override
    public void accept(Request request) {
      if (Request.op2String(request.type).equals(operation) && firstPath(request).equals(path)) {
        request.setIsThrottled(seen.incrementAndGet() <= times);
      }
    }

    private static String firstPath(Request request) {
      ByteBuffer bytes = ByteBuffer.wrap(request.readRequestBytes());
      bytes.position(request.type == OpCode.multi ? MULTI_HEADER_BYTES : 0);
      int length = bytes.getInt();
      return new String(bytes.array(), bytes.position(), length, StandardCharsets.UTF_8);
    }
  }
}
