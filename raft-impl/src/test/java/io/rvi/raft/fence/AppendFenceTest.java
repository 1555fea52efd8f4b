package io.rvi.raft.fence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that the network thread never waits for a vote. */
final class AppendFenceTest {
  @Test
  void shouldTurnAwayARoutineAppendOnlyDuringAVote() throws IOException {
    AppendFence fence = new AppendFence(1);

    boolean admittedDuringVote = fence.exclusively(() -> admitsOnAnotherThread(fence));

    assertThat(admittedDuringVote).isFalse();
    assertThat(admitsOnAnotherThread(fence)).isTrue();
  }

  private static boolean admitsOnAnotherThread(AppendFence fence) {
    return CompletableFuture.supplyAsync(() -> fence.ifFree(() -> "append") != null).join();
  }
}
