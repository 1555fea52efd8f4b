package io.rvi.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.raft.Fakes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;

/** Tests that a node shuts down only once, however many callers request it. */
final class ShutdownTest {

  /** A timeout that never expires during a test. */
  private static final Duration FOR_EVER = Duration.ofDays(1);

  private final Shutdown shutdown = new Shutdown();

  @Test
  void shouldCutTheWaitForAHangingLogShortAndReturnFromAHaltWhenAllIsOver() throws Exception {
    // given an orderly shutdown that is waiting for a log whose disk hangs
    CountDownLatch begun = new CountDownLatch(1);
    AtomicBoolean over = new AtomicBoolean();
    CompletableFuture<Void> closing =
        CompletableFuture.runAsync(
            () ->
                shutdown.inOrder(
                    () -> {
                      begun.countDown();
                      QueuedWrites.await(List.of(hanging()), FOR_EVER, shutdown::isHurried);
                      over.set(true);
                    }));
    begun.await();

    // when
    shutdown.atOnce(() -> over.set(false));

    // then
    assertThat(over).isTrue();
    closing.get();
  }

  @Test
  void shouldNotBlockAfterAnOrderlyShutdownFailed() {
    // given
    CompletableFuture<Void> failing =
        CompletableFuture.runAsync(
            () ->
                shutdown.inOrder(
                    () -> {
                      throw new IllegalStateException("a test's");
                    }));
    assertThat(failing.handle((nothing, failure) -> failure).join()).isNotNull();

    // when an immediate shutdown follows, then it returns without blocking
    shutdown.atOnce(() -> {});
    assertThat(shutdown.isBegun()).isTrue();
  }

  private static RaftServer.Division hanging() {
    return Fakes.answering(
        RaftServer.Division.class,
        Map.of(
            "getInfo", Fakes.answering(DivisionInfo.class, Map.of("isAlive", true)),
            "getRaftLog",
                Fakes.answering(RaftLog.class, Map.of("getFlushIndex", 1L, "getNextIndex", 5L))));
  }
}
