package io.rvi.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a leader may send to a follower after each kind of reply. */
final class PipelineTest {
  private static final int WINDOW = 3;
  private static final long PAUSE = 100;

  private final Pipeline pipeline = new Pipeline(WINDOW, true, failures -> failures * PAUSE, 0);

  @Test
  void shouldSendWithoutWaitingUpToTheWindow() {
    List<Pipeline.Sent> sent = fillWindow();

    assertThat(sent).hasSize(WINDOW);
    assertThat(pipeline.maySendHeartbeat()).isTrue();
    assertThat(pipeline.verifies(0)).as("a heartbeat that may overtake entries").isFalse();
    pipeline.accepted(sent.get(0), 0);
    assertThat(pipeline.maySendEntries()).isTrue();
  }

  @Test
  void shouldHeedOnlyTheFirstRefusalAndProbeOnceNoEntriesAreInFlight() {
    List<Pipeline.Sent> sent = fillWindow();

    assertThat(pipeline.refused(sent.get(0), 4, 0)).isTrue();
    assertThat(pipeline.refused(sent.get(1), 9, 0)).isFalse();
    assertThat(pipeline.needsProbe(0)).isFalse();
    pipeline.accepted(sent.get(2), 0);
    assertThat(pipeline.maySendEntries()).isFalse();
    assertThat(pipeline.needsProbe(0)).isTrue();

    Pipeline.Sent probe = pipeline.send(4, 0);
    assertThat(pipeline.needsProbe(0)).isFalse();
    pipeline.accepted(probe, 0);
    assertThat(fillWindow()).hasSize(WINDOW);
  }

  @Test
  void shouldPauseLongerWhileAFollowerAnswersHeartbeatsButTakesNoEntries() {
    assertThat(pipeline.failed(pipeline.send(10, 1), 0)).isTrue();
    pipeline.accepted(pipeline.send(10, 0), PAUSE - 1);
    assertThat(pipeline.maySendEntries()).isFalse();
    pipeline.accepted(pipeline.send(10, 0), PAUSE);
    assertThat(pipeline.maySendEntries()).isTrue();

    assertThat(pipeline.failed(pipeline.send(10, 1), PAUSE)).isTrue();

    assertThat(pipeline.needsProbe(3 * PAUSE - 1)).isFalse();
    assertThat(pipeline.needsProbe(3 * PAUSE)).isTrue();
  }

  @Test
  void shouldPauseIfARefusalAsksForTheSameMessageAgain() {
    assertThat(pipeline.refused(pipeline.send(10, 0), 10, 0)).isTrue();
    assertThat(pipeline.needsProbe(PAUSE - 1)).isFalse();
  }

  @Test
  void shouldKeepStreamingAfterAFailedHeartbeat() {
    assertThat(pipeline.failed(pipeline.send(10, 0), 0)).isFalse();
    assertThat(pipeline.maySendEntries()).isTrue();
  }

  /**
   * After any sequence of events, the full window is available again once the follower has answered
   * every message.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void shouldNeverExceedTheWindowAndAlwaysRecover(int seed) {
    Random random = new Random(seed);
    List<Pipeline.Sent> inFlight = new ArrayList<>();
    long now = 0;
    for (; now < 20_000; now++) {
      if (pipeline.maySendEntries() && random.nextBoolean()) {
        inFlight.add(pipeline.send(now, 1));
      } else if (pipeline.maySendHeartbeat() && (pipeline.needsProbe(now) || now % 7 == 0)) {
        inFlight.add(pipeline.send(now, 0));
      } else if (!inFlight.isEmpty()) {
        Pipeline.Sent sent = inFlight.remove(random.nextInt(inFlight.size()));
        switch (random.nextInt(8)) {
          case 0 -> pipeline.failed(sent, now);
          case 1 -> pipeline.refused(sent, sent.firstIndex() - random.nextInt(2), now);
          default -> pipeline.accepted(sent, now);
        }
      }
      assertThat(inFlight.stream().filter(sent -> sent.entries() > 0).count()).isBetween(0L, 3L);
    }

    long later = now + 20_000 * PAUSE;
    inFlight.forEach(sent -> pipeline.accepted(sent, 0));
    if (pipeline.needsProbe(later)) {
      pipeline.accepted(pipeline.send(0, 0), later);
    }
    assertThat(fillWindow()).hasSize(WINDOW);
  }

  private List<Pipeline.Sent> fillWindow() {
    List<Pipeline.Sent> sent = new ArrayList<>();
    while (pipeline.maySendEntries()) {
      sent.add(pipeline.send(10 + sent.size(), 1));
    }
    return sent;
  }
}
