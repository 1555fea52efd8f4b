package io.rvi.isr.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.isr.testkit.Eventually;
import io.rvi.isr.testkit.LocalZooKeeper;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.HostProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that an abandoned handle stays closed. */
@Tag("slow")
final class AbandonableZooKeeperTest {
  private static final int TIMEOUT_MS = 20_000;

  /** When the thread that abandons the handle is interrupted. */
  enum Interrupt {
    NEVER,
    BEFORE_THE_CALL,
    WHILE_IT_WAITS
  }

  @ParameterizedTest
  @EnumSource
  void shouldStayClosedIfItIsAbandonedDuringTheHandshake(Interrupt interrupt) throws Exception {
    CompletableFuture<Boolean> resume = new CompletableFuture<>();
    try (LocalZooKeeper server = LocalZooKeeper.start(1_000)) {
      // given a client that has received the handshake, but has not yet changed its state
      CompletableFuture<Thread> connecting = new CompletableFuture<>();
      AbandonableZooKeeper handle =
          AbandonableZooKeeper.open(
              server.connectString(),
              TIMEOUT_MS,
              event -> {},
              FastReconnectHostProvider.forNewSession(
                  new Pausing(server, connecting, resume), TIMEOUT_MS));
      Thread connection = connecting.get();

      // when
      CompletableFuture<Boolean> isStillInterrupted = new CompletableFuture<>();
      Thread closer =
          new Thread(
              () -> {
                if (interrupt == Interrupt.BEFORE_THE_CALL) {
                  Thread.currentThread().interrupt();
                }
                handle.abandon();
                isStillInterrupted.complete(Thread.interrupted());
              });
      closer.setDaemon(true);
      closer.start();
      Eventually.until(() -> "the handle is closed", () -> !handle.getState().isAlive());
      if (interrupt == Interrupt.WHILE_IT_WAITS) {
        closer.interrupt();
      }
      if (interrupt != Interrupt.NEVER) {
        Eventually.until(
            () -> "the caller returns while the client is held", isStillInterrupted::isDone);
        handle.register(event -> {}); // Curator does this next, as it closes.
      }
      resume.complete(true);

      // then
      if (interrupt != Interrupt.NEVER) {
        Eventually.until(() -> "the client's thread ends", () -> !connection.isAlive());
      }
      assertThat(isStillInterrupted.get()).isEqualTo(interrupt != Interrupt.NEVER);
      assertThat(connection.isAlive()).isFalse();
      assertThat(handle.getState().isAlive()).isFalse();
    } finally {
      resume.complete(true);
    }
  }

  /** Curator closes the handle right after a node has abandoned it. */
  @Test
  void shouldLeaveTheSessionIfAnInterruptedCallerAbandonsAndThenCloses() throws Exception {
    try (LocalZooKeeper server = LocalZooKeeper.start(1_000)) {
      CompletableFuture<Thread> connecting = new CompletableFuture<>();
      Pausing servers = new Pausing(server, connecting, CompletableFuture.completedFuture(true));
      AbandonableZooKeeper handle =
          AbandonableZooKeeper.open(
              server.connectString(),
              TIMEOUT_MS,
              event -> {},
              FastReconnectHostProvider.forNewSession(servers, TIMEOUT_MS));
      handle.create("/alive", new byte[0], new ArrayList<>(Paths.OPEN), CreateMode.EPHEMERAL);

      // The client changes its state under this lock, so it stays connected throughout the block.
      synchronized (connecting.get()) {
        Thread.currentThread().interrupt();
        handle.abandon();
        assertThat(Thread.interrupted()).isTrue();
        handle.close();
      }
      assertThat(handle.close(TIMEOUT_MS)).isTrue();

      // The server handles this write after any request to close the session.
      server.write(1);
      assertThat(server.ownerOf("/alive")).isEqualTo(handle.getSessionId());
    }
  }

  /** Provides one server, and holds the client's thread when that server has accepted it. */
  private record Pausing(
      LocalZooKeeper server,
      CompletableFuture<Thread> connecting,
      CompletableFuture<Boolean> resume)
      implements HostProvider {
    @Override
    public int size() {
      return 1;
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
      InetSocketAddress unresolved =
          new ConnectStringParser(server.connectString()).getServerAddresses().get(0);
      return new InetSocketAddress(unresolved.getHostString(), unresolved.getPort());
    }

    @Override
    public void onConnected() {
      connecting.complete(Thread.currentThread());
      resume.join();
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> all, InetSocketAddress current) {
      return false;
    }
  }
}
