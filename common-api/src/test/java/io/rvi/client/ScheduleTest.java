package io.rvi.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.api.Appended;
import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import io.rvi.api.UnknownOutcomeException;
import io.rvi.client.Attempt.Stored;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the client against a simulated leader, under overloads and seeded random faults. */
final class ScheduleTest {
  private static final int KIB = 1 << 10;

  /** A client with one partition, and all that was appended to it. */
  private static final class Run {
    final FakeLoop loop = new FakeLoop();
    final FakeRoute route = new FakeRoute();
    final FakeLeader leader = new FakeLeader(loop, route);
    final List<CompletableFuture<Appended>> appends = new ArrayList<>();
    final ClientSettings settings;
    final Pipeline pipeline;
    final Appender appender;
    long longestNanos;

    Run(Map<String, String> given) {
      settings = ClientSettings.of("test", Settings.resolve(CommonSettings.all(), given));
      pipeline = new Pipeline(settings, loop);
      appender = pipeline.appender("t-0", route);
    }

    CompletableFuture<Appended> append(int bytes) {
      long startNanos = loop.now();
      CompletableFuture<Appended> append =
          appender.append(ByteBuffer.allocate(bytes).putInt(appends.size()).array());
      appends.add(append);
      var unused =
          append.whenComplete(
              (done, failure) -> longestNanos = Math.max(longestNanos, loop.now() - startNanos));
      return append;
    }

    void offer(int recordBytes, long bytesPerSecond, Duration time) {
      Duration apart = Duration.ofNanos(recordBytes * 1_000_000_000L / bytesPerSecond);
      for (long i = time.dividedBy(apart); i > 0; i--) {
        var unused = append(recordBytes);
        loop.pass(apart);
      }
    }

    void passDeadline() {
      loop.pass(Duration.ofNanos(settings.deadlineNanos()));
    }

    long acknowledged() {
      return appends.stream()
          .filter(one -> one.isDone() && !one.isCompletedExceptionally())
          .count();
    }

    void checkOutcomes() {
      assertThat(longestNanos).isLessThanOrEqualTo(settings.deadlineNanos());
      assertThat(leader.log).isSorted().doesNotHaveDuplicates();
      Set<Integer> stored = new HashSet<>(leader.log);
      for (int id = 0; id < appends.size(); id++) {
        Object outcome =
            appends.get(id).handle((done, failure) -> done == null ? failure : done).getNow(null);
        if (outcome instanceof Appended appended) {
          assertThat(leader.log.get((int) appended.offset())).isEqualTo(id);
        } else if (outcome instanceof NotCommittedException) {
          assertThat(stored.contains(id)).as("record %d is stored after %s", id, outcome).isFalse();
        } else {
          assertThat(outcome).isInstanceOf(UnknownOutcomeException.class);
        }
      }
    }
  }

  @Test
  void shouldTellTheTruthAndKeepItsOrderAndBoundsUnderAnySchedule() {
    for (long seed = 0; seed < 300; seed++) {
      try {
        runRandomly(new Random(seed));
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  private static void runRandomly(Random random) {
    Run run =
        new Run(
            Map.of(
                "request.deadline",
                random.nextBoolean() ? "500ms" : "2s",
                "failureDetection",
                random.nextBoolean() ? "600ms" : "8563ms",
                "linger",
                random.nextBoolean() ? "0ms" : "20ms",
                "inFlight",
                String.valueOf(1 + random.nextInt(6)),
                "batchBytes",
                1 + random.nextInt(400) + "B",
                "pendingBytes",
                "4KiB"));
    for (int step = 0; step < 400; step++) {
      if (random.nextInt(8) == 0) {
        disturb(run, random);
      } else {
        var unused = run.append(4 + random.nextInt(200));
      }
      run.loop.passMs(random.nextLong(3) * random.nextLong(30));
      assertThat(run.leader.inFlight.size()).isLessThanOrEqualTo(run.settings.inFlight());
      assertThat(run.leader.inFlight.stream().mapToLong(FakeRoute.Sent::bytes).sum())
          .isLessThanOrEqualTo(run.settings.pendingBytesMax());
    }

    if (random.nextInt(4) == 0) {
      run.pipeline.close(() -> {});
    } else {
      heal(run);
      run.leader.reconnect();
      run.passDeadline();
      CompletableFuture<Appended> wholeBudget = run.append(4 * KIB);
      run.passDeadline();
      assertThat(wholeBudget).isCompleted();
    }
    run.loop.pass(Duration.ofHours(1));

    run.checkOutcomes();
    assertThat(run.route.unreleased).isZero();
    assertThat(run.loop.isIdle()).isTrue();
  }

  private static void disturb(Run run, Random random) {
    FakeLeader leader = run.leader;
    switch (random.nextInt(14)) {
      case 0 -> leader.reconnect();
      case 1 -> leader.stall(random.nextLong(2 * run.settings.deadlineNanos()));
      case 2 -> leader.bytesPerSecond = 200 + random.nextLong(5_000);
      case 3 -> leader.replyNanos = random.nextInt(200_000_000);
      case 4 -> leader.refusal = one -> one.retry(Stored.NO, ErrorCode.NOT_ENOUGH_REPLICAS, "few");
      case 5 -> leader.refusal = one -> one.giveUp(Stored.NO, ErrorCode.STORAGE, "full");
      case 6 -> run.route.lookupError = ErrorCode.NO_LEADER;
      case 7 -> {
        run.appender.leaderDeposed();
        leader.reconnect();
      }
      case 8, 9 -> leader.forgetProducer();
      default -> heal(run);
    }
  }

  private static void heal(Run run) {
    run.route.lookupError = null;
    run.leader.refusal = null;
    run.leader.bytesPerSecond = Long.MAX_VALUE;
    run.leader.replyNanos = 1_000_000;
  }

  @ParameterizedTest
  @CsvSource({
    "10s, 600ms, 60, 2048, 2",
    "10s, 8563ms, 60, 2048, 2",
    "10s, 600ms, 512, 2048, 4",
    "10s, 8563ms, 1024, 256, 8",
    "2s, 600ms, 64, 256, 8",
    "2s, 8563ms, 256, 256, 8",
  })
  void shouldAcknowledgeMostOfALastingOverloadAndEndItWithinADeadline(
      String deadline, String detection, int recordKib, long linkKib, int overload) {
    // given
    Run run = new Run(Map.of("request.deadline", deadline, "failureDetection", detection));
    Duration time = Duration.ofNanos(run.settings.deadlineNanos()).multipliedBy(5);
    run.leader.bytesPerSecond = linkKib * KIB;
    run.offer(recordKib * KIB, overload * run.leader.bytesPerSecond, time);
    int storedBefore = run.leader.log.size();
    long acknowledgedBefore = run.acknowledged();

    // when the overload goes on
    run.offer(recordKib * KIB, overload * run.leader.bytesPerSecond, time);

    // then the link stays busy with records that are acknowledged
    int stored = run.leader.log.size() - storedBefore;
    assertThat(stored).isGreaterThan((int) (0.8 * time.toSeconds() * linkKib / recordKib));
    assertThat(run.acknowledged() - acknowledgedBefore).isGreaterThan((long) (0.8 * stored));

    // and a deadline after its end, no work is left and the next record succeeds
    run.passDeadline();
    assertThat(run.leader.inFlight).isEmpty();
    CompletableFuture<Appended> next = run.append(4);
    run.loop.passMs(10);
    assertThat(next).isCompleted();
    run.checkOutcomes();
  }

  @Test
  void shouldUseARecoveredClusterInFullAfterOneRoundTrip() {
    // given an estimate that no record can meet
    Run run = new Run(Map.of("batchBytes", "1KiB"));
    run.leader.bytesPerSecond = 50;
    run.offer(KIB, KIB, Duration.ofMinutes(3));
    run.loop.pass(Duration.ofMinutes(1));
    long before = run.acknowledged();

    // when
    heal(run);
    for (int i = 0; i < 16; i++) {
      var unused = run.append(KIB);
    }
    run.loop.passMs(4);

    // then one batch has left alone, and then three full windows
    assertThat(run.acknowledged() - before).isEqualTo(16);
  }

  @Test
  void shouldFailNothingAfterOneStallThatEndsWithinTheDeadline() {
    // given
    Run run = new Run(Map.of("failureDetection", "8563ms"));
    run.offer(100, 10_000, Duration.ofSeconds(1));

    // when
    run.leader.stall(Duration.ofSeconds(9).toNanos());
    run.offer(100, 10_000, Duration.ofSeconds(12));

    // then
    assertThat(run.acknowledged()).isEqualTo(run.appends.size());
  }
}
