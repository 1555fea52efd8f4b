package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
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

  @ParameterizedTest
  @CsvSource({"200, 800", "2000, 2000", "5000, 10000", "20000, 40000"})
  void shouldNotMakeManyPartitionsWaitForANodeWhoseDelayIsNotTheirLoad(int bestUs, int spreadUs) {
    // given a link or a disk with a delay that varies, and a node that is never busy
    Random random = new Random(1);
    Consumer<Attempt> answer =
        attempt ->
            loop.after(1_000L * (bestUs + random.nextInt(spreadUs)), () -> attempt.committed(0, 1));
    List<Appender> partitions = Stream.generate(() -> partition(answer)).limit(48).toList();

    // when
    LongSummaryStatistics waits = new LongSummaryStatistics();
    for (int i = 0; i < 20_000; i++) {
      long beganNanos = loop.now();
      var unused =
          partitions
              .get(random.nextInt(partitions.size()))
              .append(new byte[10])
              .thenRun(() -> waits.accept(loop.now() - beganNanos));
      loop.passMs(i % 2);
    }
    loop.passMs(DEADLINE_MS);

    // then an append waits at most for its partition's previous batch, and for its own
    assertThat(waits.getCount()).isEqualTo(20_000);
    assertThat(waits.getAverage()).isLessThan(1.7 * 1_000 * (bestUs + spreadUs / 2.0));
  }

  @Test
  void shouldFillTheBatchesOfManyPartitionsAtANodeThatServesOneAtATime() {
    // given
    long[] freeAtNanos = {loop.now()};
    long[] batches = {0};
    Consumer<Attempt> answer =
        attempt -> {
          batches[0]++;
          freeAtNanos[0] = Math.max(freeAtNanos[0], loop.now()) + 200_000;
          loop.after(freeAtNanos[0] - loop.now(), () -> attempt.committed(0, 1));
        };
    List<Appender> partitions = Stream.generate(() -> partition(answer)).limit(48).toList();

    // when each of 2,048 producers appends again as soon as its record is acknowledged
    long[] records = {0};
    for (int i = 0; i < 2_048; i++) {
      appendForever(partitions, records);
    }
    loop.passMs(1_000);

    // then a batch has far more than the 21 records that it has if every partition sends at once
    assertThat(records[0] / batches[0]).isGreaterThan(50);
  }

  private static void appendForever(List<Appender> partitions, long[] count) {
    var unused =
        partitions
            .get((int) (count[0]++ % partitions.size()))
            .append(new byte[1_024])
            .thenRun(() -> appendForever(partitions, count));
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
