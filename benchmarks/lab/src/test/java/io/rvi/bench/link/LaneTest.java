package io.rvi.bench.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the due times of queued bytes on a simulated clock. */
final class LaneTest {
  private static final long MS = 1_000_000;
  private static final Delay DELAY = new Delay.Constant(30 * MS);

  /** The origin of {@link System#nanoTime} is arbitrary, so the clock overflows during the test. */
  private static final long START_NS = Long.MAX_VALUE - 700 * MS;

  private final Lane lane = new Lane(new SplittableRandom(1), 0);
  private Lane.Passage first;
  private Lane.Passage second;

  @BeforeEach
  void queueTwoSecondsOfBytes() {
    lane.shape(new LinkShape(DELAY, 1_000), at(0));
    first = enter(0);
    second = enter(0);
  }

  @Test
  void shouldSendTheRemainingBytesAtAHigherRate() {
    lane.shape(new LinkShape(DELAY, 10_000), at(500));

    assertThat(first.dueNs()).isEqualTo(at(580));
    assertThat(second.dueNs()).isEqualTo(at(680));
    assertThat(enter(500).dueNs()).isEqualTo(at(780));
  }

  @Test
  void shouldSendTheRemainingBytesAtALowerRate() {
    lane.shape(new LinkShape(DELAY, 500), at(500));

    assertThat(first.dueNs()).isEqualTo(at(1_530));
    assertThat(second.dueNs()).isEqualTo(at(3_530));
  }

  @Test
  void shouldKeepTheDelayOfQueuedBytesWhenTheLimitIsLifted() {
    lane.shape(LinkShape.PLAIN, at(1_010));

    assertThat(first.dueNs()).as("sent before the change").isEqualTo(at(1_030));
    assertThat(second.dueNs()).isEqualTo(at(1_040));
    assertThat(enter(1_010).dueNs()).isEqualTo(at(1_010));
  }

  @Test
  void shouldKeepTheBacklogWhenOnlyTheDelayChanges() {
    lane.shape(new LinkShape(Delay.NONE, 1_000), at(500));

    assertThat(second.dueNs()).isEqualTo(at(2_030));
    assertThat(enter(500).dueNs()).isEqualTo(at(3_000));
  }

  @Test
  void shouldGiveTheTimeOfDroppedBytesToThoseBehindThem() {
    first.drop();
    lane.reschedule(at(500));

    assertThat(second.dueNs()).isEqualTo(at(1_530));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 10, 0, 20",
    "0, 30, 0, 0",
    "0, 50, 0, 0",
    "1000, 10, 1000, 20",
    "1000, 50, 1000, 0"
  })
  void shouldTakeItsOwnDelayOffTheDelayButNotOffTheSendingTime(
      long bytesPerSecond, long ownMs, long sendingMs, long waitMs) {
    Lane slow = new Lane(new SplittableRandom(1), ownMs * MS);
    slow.shape(new LinkShape(DELAY, bytesPerSecond), at(0));

    assertThat(slow.enter(1_000, new HeldDelay(), at(0)).dueNs()).isEqualTo(at(sendingMs + waitMs));
  }

  private Lane.Passage enter(long ms) {
    return lane.enter(1_000, new HeldDelay(), at(ms));
  }

  private static long at(long ms) {
    return START_NS + ms * MS;
  }
}
