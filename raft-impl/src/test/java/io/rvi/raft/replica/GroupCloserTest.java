package io.rvi.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class GroupCloserTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  @Test
  void shouldCloseEveryGroupThoughOneFails() {
    // given
    CountDownLatch closed = new CountDownLatch(2);
    Closeable failing =
        () -> {
          closed.countDown();
          throw new IOException("no space left");
        };

    // when
    new GroupCloser("n1", LONG).closeAll(List.of(failing, closed::countDown));

    // then
    assertThat(closed.getCount()).isZero();
  }

  @Test
  void shouldLeaveAloneWhatDoesNotCloseInTime() {
    // given
    CountDownLatch never = new CountDownLatch(1);

    // when
    new GroupCloser("n1", Duration.ofMillis(50)).closeAll(List.of(() -> await(never)));

    // then closeAll has returned although the group is still closing
    assertThat(never.getCount()).isEqualTo(1);
    never.countDown();
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
