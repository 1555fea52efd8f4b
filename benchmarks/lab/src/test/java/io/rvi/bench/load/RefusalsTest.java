package io.rvi.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.ErrorCode;
import io.rvi.api.LogException;
import io.rvi.api.NotCommittedException;
import io.rvi.api.RequestFailedException;
import io.rvi.api.UnknownOutcomeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which failures are refusals, and how each kind of loop reacts to them. */
final class RefusalsTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DEADLINE = Duration.ofSeconds(10);
  private static final Arrivals ARRIVALS = new Arrivals.Constant(200);

  private final LogException full = new NotCommittedException(ErrorCode.STORAGE, "no room");
  private final AtomicInteger sent = new AtomicInteger();

  /** The client is overloaded at the fourth append, and the log is full from the tenth. */
  private final Operation fills =
      index -> {
        int number = sent.incrementAndGet();
        if (number == 4) {
          return CompletableFuture.failedFuture(
              new NotCommittedException(ErrorCode.OVERLOADED, "no room"));
        }
        return number < 10
            ? CompletableFuture.completedFuture(number)
            : CompletableFuture.failedFuture(full);
      };

  @ParameterizedTest
  @EnumSource(ErrorCode.class)
  void shouldDecideByTypeAndCode(ErrorCode code) {
    boolean isRefusal = code == ErrorCode.STORAGE || code == ErrorCode.RECORD_TOO_LARGE;
    String message = "n1 refuses appends";

    for (LogException error :
        List.of(
            new NotCommittedException(code, message), new UnknownOutcomeException(code, message))) {
      assertThat(Refusals.of(error).isPresent()).isEqualTo(isRefusal);
      assertThat(Refusals.of(new CompletionException(error))).isEqualTo(Refusals.of(error));
    }
    assertThat(Refusals.of(new RequestFailedException(code, message))).isEmpty();
    assertThat(Refusals.of(new IllegalStateException(message))).isEmpty();
  }

  @Test
  void shouldStopAnOpenLoopAtARefusalButNotAtAnOverload() throws InterruptedException {
    OpenLoop loop = openLoop(HOUR);
    loop.stopOnRefusal();

    assertThat(loop.run().intended()).isEqualTo(10);
    assertThat(loop.refusal()).containsSame(full);
    assertThat(loop.wasRefused(3)).isFalse();
    assertThat(loop.wasRefused(9)).isTrue();
  }

  @Test
  void shouldKeepSendingInAFaultExperiment() throws InterruptedException {
    OpenLoop loop = openLoop(Duration.ofMillis(100));

    assertThat(loop.run().counts().failures()).isEqualTo(12);
    assertThat(sent).hasValue(20);
  }

  @Test
  void shouldStopAClosedLoop() throws InterruptedException {
    ClosedLoop loop = new ClosedLoop(new ClosedLoopPlan(4, Duration.ZERO, HOUR, DEADLINE), fills);
    loop.stopOnRefusal();

    assertThat(loop.saturate().counts().total()).isEqualTo(10);
    assertThat(loop.refusal()).containsSame(full);
  }

  @Test
  void shouldStopALongLoad() throws InterruptedException {
    List<LoadInterval> closed = new ArrayList<>();
    IntervalLoop.Plan plan =
        new IntervalLoop.Plan(ARRIVALS, 1, Duration.ZERO, HOUR, 3, DEADLINE, false);
    try (IntervalLoop loop = new IntervalLoop(plan, fills, LoadClock.system())) {
      loop.start();

      assertThat(loop.advance(Long.MAX_VALUE, closed::add)).isFalse();
      assertThat(loop.refusal()).containsSame(full);
    }
    assertThat(sent).hasValue(10);
    assertThat(closed).extracting(LoadInterval::refused).containsExactly(1L);
  }

  private OpenLoop openLoop(Duration length) {
    return new OpenLoop(
        new OpenLoopPlan(ARRIVALS, Duration.ZERO, length, 100, DEADLINE),
        fills,
        LoadClock.system());
  }
}
