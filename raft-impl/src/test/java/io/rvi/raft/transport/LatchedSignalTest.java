package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests that a signal is not lost if it arrives before the thread starts waiting. */
final class LatchedSignalTest {
  @Test
  void shouldEndTheNextWaitAndNoOther() throws Exception {
    LatchedSignal signal = new LatchedSignal("appender");

    signal.signal();
    signal.signal();

    assertThat(signal.await(1, TimeUnit.MINUTES)).isTrue();
    assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isFalse();
  }
}
