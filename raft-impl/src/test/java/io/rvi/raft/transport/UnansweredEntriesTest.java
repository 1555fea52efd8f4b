package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which entries count as in flight, so that a leader does not resend them. */
final class UnansweredEntriesTest {
  private static final long WAIT = UnansweredEntries.FIRST_WAIT.toNanos();

  private final UnansweredEntries entries = new UnansweredEntries();

  @BeforeEach
  void sendTwoMessages() {
    entries.sent(1, 10, 19, 0);
    entries.sent(2, 20, 29, 0);
  }

  @Test
  void shouldSkipOnlyMessagesThatStartWhereTheFollowersLogEnds() {
    assertThat(entries.skip(10, 0)).isEqualTo(30);
    assertThat(entries.skip(20, 0)).isEqualTo(30);
    assertThat(entries.skip(9, 0)).isEqualTo(9);
    assertThat(entries.skip(30, 0)).isEqualTo(30);
  }

  @Test
  void shouldForgetWhatIsAnsweredAcknowledgedOrOnAFailedStream() {
    entries.answered(1, 0);
    assertThat(entries.skip(10, 0)).isEqualTo(10);
    entries.acknowledged(28, 0);
    assertThat(entries.skip(20, 0)).isEqualTo(30);
    entries.acknowledged(29, 0);
    assertThat(entries.skip(20, 0)).isEqualTo(20);
    entries.sent(3, 30, 39, 0);
    entries.clear();
    assertThat(entries.skip(30, 0)).isEqualTo(30);
  }

  @Test
  void shouldGiveEachMessageTheWholeWait() {
    entries.answered(1, WAIT);
    assertThat(entries.skip(20, 2 * WAIT)).isEqualTo(30);
  }

  @Test
  void shouldGiveUpOnAMessageAndThenWaitTwiceAsLongForItsCopy() {
    assertThat(entries.skip(10, WAIT + 1)).isEqualTo(10);
    entries.sent(3, 10, 19, 2 * WAIT);
    assertThat(entries.skip(10, 4 * WAIT)).isEqualTo(20);
    assertThat(entries.skip(10, 4 * WAIT + 1)).isEqualTo(10);
  }
}
