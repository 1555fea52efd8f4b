package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.RequestFailedException;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.client.Attempt.Stored;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests each rule of the client, with the test in the role of the leader. */
final class AppenderTest {
  private static final long DEADLINE_MS = 10_000;

  private final FakeLoop loop = new FakeLoop();
  private final FakeRoute route = new FakeRoute();

  private Pipeline pipeline(Map<String, String> given) {
    return new Pipeline(
        ClientSettings.of("c", Settings.resolve(CommonSettings.all(), given)), loop);
  }

  private Appender appender(Map<String, String> given) {
    return pipeline(given).appender("t-0", route);
  }

  /** Appends records one at a time, so that the loop sees each alone. */
  private List<CompletableFuture<Appended>> append(Appender appender, int... sizes) {
    List<CompletableFuture<Appended>> appends = new ArrayList<>();
    for (int bytes : sizes) {
      appends.add(appender.append(new byte[bytes]));
      loop.run();
    }
    return appends;
  }

  private static @Nullable Throwable failure(CompletableFuture<?> future) {
    return future.handle((result, failure) -> failure).getNow(null);
  }

  private static void assertFailed(
      CompletableFuture<?> future,
      Class<? extends LogException> outcome,
      ErrorCode code,
      String text) {
    assertThat(failure(future))
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(outcome, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  @Test
  void shouldSendAnIdleAppendAtOnceAndGatherWhatComesMeanwhile() {
    Appender appender = appender(Map.of("inFlight", "1", "linger", "5s"));
    List<CompletableFuture<Appended>> appends = append(appender, 1, 1, 1, 1);

    route.attempt(0).committed(0, 7);
    route.attempt(1).committed(1, 7);

    assertThat(route.recordCounts()).containsExactly(1, 3);
    for (int i = 0; i < appends.size(); i++) {
      assertThat(appends.get(i)).isCompletedWithValue(new Appended(i, 7));
    }
  }

  @Test
  void shouldPipelineABatchWhenItHasLingered() {
    append(appender(Map.of("linger", "5ms")), 1, 1, 1);

    loop.passMs(4);
    assertThat(route.recordCounts()).containsExactly(1);
    loop.passMs(1);
    assertThat(route.recordCounts()).containsExactly(1, 2);
  }

  @Test
  void shouldKeepABatchWithinItsBytes() {
    Appender appender = appender(Map.of("inFlight", "1", "batchBytes", "1000B", "linger", "5s"));
    append(appender, 1, 400, 400, 400, 400, 5_000);

    for (int i = 0; i < 4; i++) {
      route.attempt(i).committed(0, 1);
    }

    assertThat(route.recordCounts()).containsExactly(1, 2, 2, 1);
  }

  @Test
  void shouldPipelineOnlyFullBatchesWhileOtherPartitionsFillTheLeadersWindow() {
    // given a partition that has the maximum number of requests in flight to its leader
    Pipeline pipeline = pipeline(Map.of("inFlight", "3", "batchBytes", "1KiB"));
    FakeRoute other = new FakeRoute();
    append(pipeline.appender("t-1", other), 1, 1, 1);
    Appender appender = pipeline.appender("t-0", route);

    // when, then another partition sends its first batch at once, and its second when it is full
    append(appender, 1, 256, 256, 256, 256);
    assertThat(route.recordCounts()).containsExactly(1, 4);

    // and small batches are pipelined again once the leader is below the limit
    other.attempt(0).committed(0, 1);
    append(appender, 1);
    assertThat(route.recordCounts()).containsExactly(1, 4, 1);
  }

  @Test
  void shouldLetManyPartitionsTakeTurnsAtASlowNodeAndStarveNone() {
    // given a node that is much slower than it has been
    Pipeline pipeline = pipeline(Map.of());
    List<Appender> appenders =
        Stream.generate(FakeRoute::new)
            .limit(30)
            .peek(own -> own.onSend = route.sent::add)
            .map(own -> pipeline.appender("t", own))
            .toList();
    append(appenders.get(0), 1);
    route.sent.remove(0).attempt().committed(0, 1);
    appenders.forEach(appender -> append(appender, 1));
    loop.passMs(100);
    route.sent.forEach(sent -> sent.attempt().committed(0, 1));
    route.sent.clear();

    // when
    appenders.forEach(appender -> append(appender, 1));

    // then half of the 15 that still waited at the sixteenth reply send, and the others in turn
    assertThat(route.sent).hasSize(7);
    for (int i = 0; i < route.sent.size(); i++) {
      route.sent.get(i).attempt().committed(0, 1);
      loop.run();
    }
    assertThat(route.sent).hasSize(30);
  }

  @Test
  void shouldBoundTheRecordsOfTheClientAndOfABatchHoweverSmallTheyAre() {
    Appender appender = appender(Map.of("inFlight", "1"));
    for (int i = 1; i < Budget.RECORDS_MAX; i++) {
      var unused = appender.append(new byte[0]);
    }

    List<CompletableFuture<Appended>> last = append(appender, 0, 0);

    assertThat(last.get(0)).isNotDone();
    assertFailed(last.get(1), NotCommittedException.class, ErrorCode.OVERLOADED, "1048576 records");
    assertThat(route.recordCounts()).containsExactly(ClientSettings.BATCH_RECORDS_MAX);
  }

  @Test
  void shouldCountAnExpiredBatchUntilItIsAnswered() {
    // given
    Appender appender = appender(Map.of("inFlight", "1", "pendingBytes", "1KiB"));
    CompletableFuture<Appended> expired = append(appender, 1_000).get(0);
    loop.passMs(DEADLINE_MS);
    assertFailed(expired, UnknownOutcomeException.class, ErrorCode.DEADLINE_EXCEEDED, "overloaded");

    // when, then it keeps its budget and its place
    List<CompletableFuture<Appended>> later = append(appender, 1_000, 1);
    assertFailed(later.get(0), NotCommittedException.class, ErrorCode.OVERLOADED, "pendingBytes");
    assertThat(route.sent).hasSize(1);

    // and the answer frees both, and the sequence goes on
    route.attempt(0).committed(0, 1);
    assertThat(append(appender, 1_000).get(0)).isNotDone();
    assertThat(route.sent).extracting(FakeRoute.Sent::epoch).containsExactly(0, 0);
  }

  @Test
  void shouldNotExpireARecordWithAMuchOlderOne() {
    // given two records that waited for a leader
    route.lookupError = ErrorCode.NO_LEADER;
    Appender appender = appender(Map.of());
    CompletableFuture<Appended> older = append(appender, 1).get(0);
    loop.passMs(2_000);
    CompletableFuture<Appended> younger = append(appender, 1).get(0);
    route.lookupError = null;

    // when
    loop.passMs(DEADLINE_MS - 2_000);

    // then
    assertThat(older).isCompletedExceptionally();
    assertThat(younger).isNotDone();
    loop.passMs(2_000);
    assertThat(younger).isCompletedExceptionally();
  }

  @Test
  void shouldResendInOrderOnceEveryAttemptHasEnded() {
    append(appender(Map.of()), 1, 1);

    route.attempt(0).retry(Stored.NO, ErrorCode.NO_LEADER, "refused");
    loop.passMs(1_000);
    assertThat(route.sent).hasSize(2);
    route.attempt(1).retry(Stored.MAYBE, ErrorCode.NO_LEADER, "lost");
    loop.passMs(2);

    assertThat(route.sent).extracting(FakeRoute.Sent::sequence).containsExactly(0L, 1L, 0L, 1L);
    assertThat(route.attempt(2).mayBeDuplicate()).isFalse();
    assertThat(route.attempt(3).mayBeDuplicate()).isTrue();
  }

  @Test
  void shouldBackOffAndReportTheRefusalAtTheDeadline() {
    List<Long> timesMs = new ArrayList<>();
    long startNanos = loop.now();
    route.onSend =
        sent -> {
          timesMs.add(TimeUnit.NANOSECONDS.toMillis(loop.now() - startNanos));
          sent.attempt().retry(Stored.NO, ErrorCode.NOT_ENOUGH_REPLICAS, "too few");
        };

    CompletableFuture<Appended> append = append(appender(Map.of()), 1).get(0);
    loop.passMs(2 * DEADLINE_MS);

    assertThat(timesMs).startsWith(0L, 2L, 6L, 14L, 30L, 62L, 126L, 226L, 326L);
    assertFailed(append, NotCommittedException.class, ErrorCode.NOT_ENOUGH_REPLICAS, "too few");
    assertThat(loop.isIdle()).isTrue();
  }

  @Test
  void shouldLeaveADeposedLeaderButAcceptItsLateAcknowledgement() {
    Appender appender = appender(Map.of());
    CompletableFuture<Appended> append = append(appender, 1).get(0);
    loop.passMs(150);
    assertThat(route.suspicions).isOne();

    appender.leaderDeposed();
    loop.passMs(2);
    route.attempt(0).committed(5, 1);
    route.attempt(1).committed(5, 2);

    assertThat(append).isCompletedWithValue(new Appended(5, 1));
    assertThat(route.unreleased).isZero();
  }

  @Test
  void shouldGoOnAfterAPermanentFailureOrALackOfMemory() {
    Appender appender = appender(Map.of("pendingBytes", "1KiB"));
    route.lookupError = ErrorCode.UNKNOWN_TOPIC;
    CompletableFuture<Appended> early = append(appender, 1_024).get(0);
    loop.passMs(2);
    route.lookupError = null;
    route.hasMemory = false;
    CompletableFuture<Appended> starved = append(appender, 1_024).get(0);
    loop.passMs(4);
    route.hasMemory = true;
    append(appender, 1_024);

    assertFailed(early, NotCommittedException.class, ErrorCode.UNKNOWN_TOPIC, "t-0: not found");
    assertFailed(starved, NotCommittedException.class, ErrorCode.OVERLOADED, "no memory");
    assertThat(route.sent).hasSize(1);
  }

  @Test
  void shouldRetryAnOperationUntilItsDeadlineAndReportTheLastError() {
    List<Operation<String>> attempts = new ArrayList<>();
    CompletableFuture<String> read =
        pipeline(Map.of())
            .operate(
                "read",
                operation -> {
                  attempts.add(operation);
                  operation.again(ErrorCode.NO_LEADER, "nobody leads");
                });

    loop.passMs(2 * DEADLINE_MS);

    assertFailed(read, RequestFailedException.class, ErrorCode.NO_LEADER, "nobody leads");
    assertThat(attempts).hasSizeBetween(100, 110);
  }

  @Test
  void shouldEndAnOperationWhoseAttemptThrows() {
    CompletableFuture<String> read =
        pipeline(Map.of()).operate("read", operation -> Objects.checkIndex(1, 0));

    loop.run();

    assertFailed(read, RequestFailedException.class, ErrorCode.INTERNAL, "report this");
    assertThat(loop.isIdle()).isTrue();
  }

  @Test
  void shouldEndEverythingWhenClosed() {
    Pipeline pipeline = pipeline(Map.of("inFlight", "1"));
    Appender appender = pipeline.appender("t-0", route);
    CompletableFuture<String> read = pipeline.operate("read", operation -> {});
    List<CompletableFuture<Appended>> appends = append(appender, 1, 1);
    appends.add(appender.append(new byte[1]));

    pipeline.close(() -> {});
    appends.addAll(append(appender, 1));

    assertFailed(read, RequestFailedException.class, ErrorCode.CLOSED, "closed");
    assertFailed(appends.remove(0), UnknownOutcomeException.class, ErrorCode.CLOSED, "closed");
    appends.forEach(one -> assertFailed(one, NotCommittedException.class, ErrorCode.CLOSED, "t-0"));
    assertThat(route.unreleased).isZero();
  }

  @Test
  void shouldNotLetTheLoopWaitForItself() {
    Pipeline pipeline = pipeline(Map.of());
    CompletableFuture<?> append = pipeline.appender("t-0", route).append(new byte[1]);
    CompletableFuture<?> read = pipeline.operate("read", operation -> {});
    List<Callable<?>> waits = new ArrayList<>();
    for (CompletableFuture<?> future : List.of(append, read, append.copy().thenRun(() -> {}))) {
      waits.addAll(List.of(future::join, future::get, () -> future.get(1, TimeUnit.DAYS)));
    }

    loop.execute(
        () -> waits.forEach(wait -> assertThatIllegalStateException().isThrownBy(wait::call)));
    loop.run();

    route.attempt(0).committed(0, 1);
    loop.execute(() -> assertThat(append.join()).isEqualTo(new Appended(0, 1)));
    loop.run();
  }
}
