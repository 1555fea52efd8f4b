package io.rvi.isr.coordination;

import static io.rvi.isr.coordination.FastReconnectHostProvider.serversOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.testkit.LocalZooKeeper;
import java.util.ArrayList;
import java.util.Collections;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.client.HostProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a node's first start on an ensemble that is far away, or that an operator has prepared. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
final class FirstStartTest {
  private LocalZooKeeper zooKeeper;

  @BeforeEach
  void startZooKeeper() {
    zooKeeper = LocalZooKeeper.start(100);
  }

  @AfterEach
  void stopZooKeeper() {
    zooKeeper.close();
  }

  /** Pitfall Z25: with five addresses, the client would allow each a fifth of the second. */
  @Test
  void shouldWaitForASessionThatTakesLongerThanOneServersShareOfTheTimeout() {
    zooKeeper.intercept(
        request -> {
          if (request.type == OpCode.createSession) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(270));
          }
        });
    String five = String.join(",", Collections.nCopies(5, zooKeeper.connectString()));

    try (Participant node = Participant.started(five, 1, Participant.SHORT_SESSION)) {
      assertThat(node.incarnations).isNotEmpty();
    }
  }

  /** A hung server takes up a whole attempt, so no attempt may be longer than it needs to be. */
  @ParameterizedTest
  @CsvSource({"660, 660", "3540, 1180", "18000, 3600"})
  void shouldLengthenOnlyShortAttemptsToCreateASession(int timeoutMs, int attemptMs) {
    HostProvider five =
        serversOf(String.join(",", Collections.nCopies(5, zooKeeper.connectString())));
    HostProvider creating = FastReconnectHostProvider.forNewSession(five, timeoutMs);

    assertThat(timeoutMs / creating.size()).isEqualTo(attemptMs);
    creating.next(0);
    assertThat(creating.size()).as("the attempts of a reconnect").isEqualTo(5);
    assertThat(FastReconnectHostProvider.forExistingSession(five, timeoutMs).size()).isEqualTo(5);
  }

  @Test
  void shouldJoinUnderZNodesThatWereCreatedWithoutData() throws Exception {
    createWithoutData("/rvi", "/rvi/test", "/rvi/test/nodes", "/rvi/test/controller_epoch");

    try (Participant node = Participant.started(zooKeeper.connectString(), 1)) {
      Eventually.until(() -> "a controller", () -> !node.won.isEmpty());
      assertThat(node.liveNodes()).containsExactly(node.node);
    }
  }

  @Test
  void shouldNameAClusterIdThatWasCreatedWithoutData() throws Exception {
    createWithoutData("/rvi", "/rvi/test", "/rvi/test/id");

    try (Participant node =
        new Participant(zooKeeper.connectString(), 1, UUID.randomUUID(), null)) {
      assertThatThrownBy(node::start).hasMessageContainingAll("/rvi/test/id", "not a cluster id");
    }
  }

  /** Creates znodes as ZooKeeper's shell does, with null for their data. */
  private void createWithoutData(String... paths) throws Exception {
    AbandonableZooKeeper shell =
        AbandonableZooKeeper.open(zooKeeper.connectString(), 30_000, event -> {});
    try {
      for (String path : paths) {
        shell.create(path, null, new ArrayList<>(Paths.OPEN), CreateMode.PERSISTENT);
      }
    } finally {
      shell.abandon();
    }
  }
}
