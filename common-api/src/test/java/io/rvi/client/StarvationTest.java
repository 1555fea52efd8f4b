package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the client's default limits do not starve a load that the cluster can carry. */
final class StarvationTest {
  private static final long DEADLINE_MS = 10_000;

  private final FakeLoop loop = new FakeLoop();
  private final FakeRoute route = new FakeRoute();
  private final FakeLeader leader = new FakeLeader(loop, route);
  private final Pipeline pipeline = new Pipeline(ClientSettings.of("c", Settings.defaults()), loop);
  private final Appender appender = pipeline.appender("t-0", route);

  /** Appends ten records a second. */
  private List<CompletableFuture<Appended>> offer(int recordBytes, int seconds) {
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 10 * seconds; i++) {
      appends.add(appender.append(new byte[recordBytes]));
      loop.passMs(100);
    }
    return appends;
  }

  private long unacknowledged(List<CompletableFuture<Appended>> appends) {
    loop.passMs(DEADLINE_MS);
    return appends.stream().filter(one -> !one.isDone() || one.isCompletedExceptionally()).count();
  }

  private Appender partition(Consumer<Attempt> answer) {
    FakeRoute own = new FakeRoute();
    own.onSend = sent -> answer.accept(sent.attempt());
    return pipeline.appender("t", own);
  }

  @ParameterizedTest
  @CsvSource({"2300, 100", "3000, 100", "2300, 8000"})
  void shouldKeepPipeliningToALeaderThatIsSlowAtAnyLoad(int replyMs, int recordBytes) {
    // given an estimate from a batch that was alone in flight
    leader.replyNanos = Duration.ofMillis(replyMs).toNanos();
    assertThat(unacknowledged(List.of(appender.append(new byte[recordBytes])))).isZero();

    // when the load has lasted for two deadlines, in which the estimate adapts
    offer(recordBytes, 20);

    // then
    assertThat(unacknowledged(offer(recordBytes, 60))).isZero();
  }

  @Test
  void shouldSendTheWholeBacklogOfAPartitionThatHasWaitedLongForItsTurn() {
    // given a node that is slow for most of each half second, and so seems to be overloaded
    Random random = new Random(1);
    Consumer<Attempt> answer =
        attempt ->
            loop.after(
                loop.now() / 50_000_000 % 10 == 0 ? 1_000_000 : 40_000_000,
                () -> attempt.committed(0, 1));
    List<Appender> partitions = Stream.generate(() -> partition(answer)).limit(300).toList();

    // when
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int i = 0; i < 30_000; i++) {
      appends.add(partitions.get(random.nextInt(partitions.size())).append(new byte[10]));
      loop.passMs(1);
    }

    // then
    assertThat(unacknowledged(appends)).isZero();
  }

  @Test
  void shouldSendWhatWaitedThroughALongElection() {
    // given
    leader.replyNanos = Duration.ofSeconds(1).toNanos();
    List<CompletableFuture<Appended>> appends = offer(100, 10);

    // when
    route.lookupError = ErrorCode.NO_LEADER;
    leader.reconnect();
    appends.addAll(offer(100, 7));
    route.lookupError = null;
    leader.replyNanos = 1_000_000;
    appends.addAll(offer(100, 10));

    // then
    assertThat(unacknowledged(appends)).isZero();
  }

  @Test
  void shouldServeAHealthyPartitionBesideManyThatNeverAnswer() {
    // given more expired batches than any limit on one partition or node
    List<Appender> silent = Stream.generate(() -> partition(attempt -> {})).limit(100).toList();
    List<CompletableFuture<Appended>> lost = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      silent.forEach(one -> lost.add(one.append(new byte[60_000])));
      loop.run();
    }
    loop.passMs(DEADLINE_MS);
    assertThat(lost.get(0))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(UnknownOutcomeException.class);

    // when, then
    assertThat(unacknowledged(offer(1 << 20, 3))).isZero();
  }
}
