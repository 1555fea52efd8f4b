package io.rvi.raft;

import static io.rvi.raft.Waits.await;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a candidate keeps trying to connect to an absent voter, so that it notices at once
 * when the voter returns.
 */
@Tag("slow")
final class AbsentVoterTest {
  /** The number of connection attempts to wait for, which a growing backoff would not reach. */
  private static final int DIALS = 20;

  @Test
  void shouldDialAgainAfterEachFailedVoteRequest(@TempDir Path root) throws Exception {
    AtomicInteger dials = new AtomicInteger();
    try (ScriptedGroup group = new ScriptedGroup(root);
        ServerSocket absent =
            new ServerSocket(
                group.endpoint(2).port(), 0, InetAddress.getByName(group.endpoint(2).host()))) {
      new Thread(() -> hangUp(absent, dials)).start();
      group.start(1, 1, 2, 3);

      await(
          DIALS + " attempts to connect",
          () -> {
            assertThatExceptionOfType(IOException.class).isThrownBy(() -> group.campaign(1, 2));
            return dials.get() >= DIALS;
          });
    }
  }

  private static void hangUp(ServerSocket absent, AtomicInteger dials) {
    try {
      while (true) {
        absent.accept().close();
        dials.incrementAndGet();
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }
}
