package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which entries a leader need not send again. */
final class UnansweredEntriesTest {
  private static final long WAIT = UnansweredEntries.FIRST_WAIT.toNanos();

  private final UnansweredEntries entries = new UnansweredEntries();

  @BeforeEach
  void sendTwoMessages() {
    entries.sent(1, 10, 19, 0);
    entries.sent(2, 20, 29, 0);
  }

  @Test
  void shouldExpectOnlyMessagesThatStartWhereTheFollowersLogEnds() {
    assertThat(entries.willDeliver(10, 0)).isTrue();
    assertThat(entries.willDeliver(20, 0)).isTrue();
    assertThat(entries.willDeliver(9, 0)).isFalse();
    assertThat(entries.willDeliver(30, 0)).isFalse();
  }

  @Test
  void shouldForgetWhatIsAnsweredAcknowledgedOrOnAFailedStream() {
    entries.answered(1, 0);
    assertThat(entries.willDeliver(10, 0)).isFalse();
    entries.acknowledged(28, 0);
    assertThat(entries.willDeliver(20, 0)).isTrue();
    entries.acknowledged(29, 0);
    assertThat(entries.willDeliver(20, 0)).isFalse();
    entries.sent(3, 30, 39, 0);
    entries.clear();
    assertThat(entries.willDeliver(30, 0)).isFalse();
  }

  @Test
  void shouldGiveEachMessageTheWholeWait() {
    entries.answered(1, WAIT);
    assertThat(entries.willDeliver(20, 2 * WAIT)).isTrue();
  }

  @Test
  void shouldGiveUpOnAMessageAndThenWaitTwiceAsLongForItsCopy() {
    assertThat(entries.willDeliver(10, WAIT + 1)).isFalse();
    entries.sent(3, 10, 19, 2 * WAIT);
    assertThat(entries.willDeliver(10, 4 * WAIT)).isTrue();
    assertThat(entries.willDeliver(10, 4 * WAIT + 1)).isFalse();
  }
}
