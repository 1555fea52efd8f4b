package io.rvi.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rvi.api.ErrorCode;
import io.rvi.api.NotCommittedException;
import io.rvi.bench.os.LabException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replays latency and compilation curves through the warm-up, on a virtual clock. */
final class WarmUpTest {
  private static final WarmUpLimits AUTOMATIC =
      new WarmUpLimits(Duration.ZERO, Duration.ofMinutes(5));

  private final VirtualClock clock = new VirtualClock();
  private int window = -1;
  private long operationsPerWindow = 30_000;

  /**
   * The curves are closed-loop medians of real clusters in ms, one per 10 s. The last value repeats
   * indefinitely.
   */
  @ParameterizedTest
  @CsvSource({
    "isr on 3 nodes, 2, 0.35 0.20 0.16 0.17",
    "Kafka on 3 nodes, 3, 6.2 2.1 1.3 0.62 0.60 0.59 0.53 0.54 0.55",
    "raft on 3 nodes, 7, 10.0 5.5 3.7 3.1 1.7 1.2 1.3 0.95 1.1 1.0 0.95 1.0",
    "raft on 5 nodes, 10, 13.3 9.4 5.2 4.2 3.8 2.5 1.8 2.3 1.6 1.7 1.3 1.5",
  })
  void shouldNotStopOnAFalsePlateauEvenIfCompilationLooksQuiet(
      String cluster, int firstWarmWindow, String medians) throws InterruptedException {
    double[] ms = Arrays.stream(medians.split(" ")).mapToDouble(Double::parseDouble).toArray();

    WarmUpCurve curve =
        warmUp(AUTOMATIC, i -> 0).apply(load(10, i -> ms[Math.min(i, ms.length - 1)]));

    assertThat(curve.steady()).as(cluster).isTrue();
    assertThat(curve.windows()).as(cluster).hasSizeGreaterThan(firstWarmWindow);
  }

  @Test
  void shouldOutlastAPlateauOfAnyLengthWhileAJvmCompiles() throws InterruptedException {
    WarmUpCurve curve =
        warmUp(AUTOMATIC, i -> i < 60 ? 400 : 10).apply(load(1, i -> i < 60 ? 4 : 1.5));

    assertThat(curve.steady()).isTrue();
    assertThat(curve.seconds()).isBetween(64.0, 75.0);
  }

  @Test
  void shouldEndByCountWhileAJvmStillCompiles() throws InterruptedException {
    operationsPerWindow = 6_000;
    WarmUp warmUp = warmUp(AUTOMATIC, i -> 400);
    warmUp.endByCount();

    assertThat(warmUp.apply(load(1, i -> 1)).windows()).hasSize(10);
    WarmUpCurve curve = warmUp.apply(load(1, i -> 1));

    assertThat(curve.windows()).hasSize(13);
    assertThat(curve.steady()).isTrue();
  }

  @Test
  void shouldEndUnsteadyAtTheLimitAndLeaveNoTimeForAnotherLoad() throws InterruptedException {
    WarmUp warmUp = warmUp(AUTOMATIC, i -> i < 300 ? 400 : 0);

    WarmUpCurve curve = warmUp.apply(load(1, i -> 1));

    assertThat(curve.steady()).isFalse();
    assertThat(curve.seconds()).isEqualTo(300);
    assertThat(warmUp.apply(load(1, i -> 1))).isEqualTo(curve);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "3, false", "40, true"})
  void shouldKeepAFixedLengthAndStillJudgeIt(int seconds, boolean steady)
      throws InterruptedException {
    WarmUpCurve curve =
        warmUp(WarmUpLimits.fixed(Duration.ofSeconds(seconds)), i -> 0).apply(load(1, i -> 1));

    assertThat(curve.seconds()).isEqualTo(seconds);
    assertThat(curve.steady()).isEqualTo(steady);
  }

  @ParameterizedTest
  @CsvSource({"0, 1, true", "10, 13, true", "500, 75, false"})
  void shouldApplyAnotherRateOnlyWhileAJvmCompiles(int compiling, int windows, boolean steady)
      throws InterruptedException {
    WarmUp warmUp = warmUp(AUTOMATIC, i -> i >= 8 && i < 8 + compiling ? 400 : 0);
    assertThat(warmUp.apply(load(1, i -> 1)).windows()).hasSize(8);

    WarmUpCurve curve = warmUp.forFurtherLoad().applyWhileCompiling(load(1, i -> 1));

    assertThat(curve.windows()).hasSize(windows);
    assertThat(curve.steady()).isEqualTo(steady);
  }

  @Test
  void shouldJudgeEachLoadByItsOwnWindows() throws InterruptedException {
    WarmUp warmUp = warmUp(AUTOMATIC, i -> 0);
    int first = warmUp.apply(load(1, i -> 1)).windows().size();

    assertThat(warmUp.apply(load(1, i -> 5)).windows()).hasSize(2 * first);
  }

  @Test
  void shouldNotCallALoadSteadyThatNeverRan() throws InterruptedException {
    WarmUp warmUp = warmUp(new WarmUpLimits(Duration.ZERO, Duration.ofSeconds(8)), i -> 0);

    assertThat(warmUp.apply(load(1, i -> 1)).steady()).isTrue();
    assertThat(warmUp.apply(load(1, i -> 1)).steady()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, true", "900, false"})
  void shouldTrustLaterLoadsOnlyAfterSteadyPriming(long primingCompilationMs, boolean steady)
      throws InterruptedException {
    WarmUpLimits limits = WarmUpLimits.fixed(Duration.ofSeconds(40));
    WarmUp warmUp = warmUp(limits, i -> i < 60 ? primingCompilationMs : 0);

    WarmUpCurve curve = warmUp.primeAndApply(load(0, i -> 1), load(0, i -> 1));

    assertThat(curve.windows()).hasSize(40).filteredOn(w -> w.load().equals("replay")).hasSize(10);
    assertThat(curve.steady()).isEqualTo(steady);
    assertThat(warmUp.forFurtherLoad().apply(load(1, i -> 1)).steady()).isEqualTo(steady);
  }

  @Test
  void shouldNotStopInALullBeforeC2sThresholdsAreReached() throws InterruptedException {
    operationsPerWindow = 600;

    WarmUpCurve curve = warmUp(AUTOMATIC, i -> 0).apply(load(1, i -> 3));

    assertThat(curve.steady()).isTrue();
    assertThat(curve.seconds()).isEqualTo(100);
  }

  @Test
  void shouldNeedFewerOperationsInProportionToLowerThresholds() throws InterruptedException {
    operationsPerWindow = 250;
    WarmUp warmUp = warmUp(AUTOMATIC, i -> 0);

    warmUp.scaleThresholds(0.25);

    assertThat(warmUp.apply(load(1, i -> 3)).seconds()).isEqualTo(60);
  }

  @Test
  void shouldWatchTheMeasuredLoadForLongerAfterASlowWarmUp() throws InterruptedException {
    operationsPerWindow = 300;
    WarmUp warmUp = warmUp(AUTOMATIC, i -> 0);

    assertThat(warmUp.apply(load(1, i -> 1)).seconds()).isEqualTo(200);
    assertThat(warmUp.apply(load(1, i -> 1)).seconds()).isEqualTo(238);
  }

  @Test
  void shouldWatchTheMeasuredLoadBrieflyAfterAPrimingThatItTrusts() throws InterruptedException {
    operationsPerWindow = 300;
    WarmUp warmUp = warmUp(AUTOMATIC, i -> 0);
    warmUp.trustPriming();

    assertThat(warmUp.apply(load(1, i -> 1)).seconds()).isEqualTo(200);
    assertThat(warmUp.apply(load(1, i -> 1)).seconds()).isEqualTo(208);
  }

  @Test
  void shouldGiveUpOnALogThatCommitsNothing() throws InterruptedException {
    WarmUpCurve curve = warmUp(AUTOMATIC, i -> 0).apply(load(1, i -> 0));

    assertThat(curve.steady()).isFalse();
    assertThat(curve.windows()).hasSize(5);
  }

  @Test
  void shouldEndWithTheBackendsErrorIfEveryOperationFails() {
    WarmUpLoad failing = failingWith(ErrorCode.NO_LEADER);

    assertThatThrownBy(() -> failing.driver().run(Duration.ofMillis(50)))
        .isInstanceOf(LabException.class)
        .hasMessage("every operation of the warm-up failed: the backend's reason");
  }

  @Test
  void shouldLeaveARefusalToTheMeasuredLoad() throws InterruptedException {
    WarmUpLoad refused = failingWith(ErrorCode.STORAGE);

    assertThat(refused.driver().run(Duration.ofMillis(50)).operations()).isZero();
  }

  @Test
  void shouldOutlastAnErrorAtTheStart() throws InterruptedException {
    WarmUpLoad load =
        WarmUpLoad.closedLoop(
            index ->
                ++window == 0
                    ? new CompletableFuture<>().orTimeout(100, TimeUnit.MILLISECONDS)
                    : CompletableFuture.completedFuture(index),
            Duration.ofSeconds(10));

    assertThat(load.driver().run(Duration.ofMillis(50)).operations()).isPositive();
  }

  private static WarmUpLoad failingWith(ErrorCode code) {
    NotCommittedException error = new NotCommittedException(code, "the backend's reason");
    return WarmUpLoad.closedLoop(
        index -> CompletableFuture.failedFuture(error), Duration.ofSeconds(1));
  }

  private WarmUp warmUp(WarmUpLimits limits, IntToLongFunction compilationMs) {
    return new WarmUp(limits, () -> compilationMs.applyAsLong(window), clock);
  }

  /**
   * Returns a load with scripted medians. A median of 0 stands for a window in which no operation
   * succeeded.
   */
  private WarmUpLoad load(int windowSeconds, IntToDoubleFunction medianMs) {
    return new WarmUpLoad(
        "replay",
        length -> {
          clock.busyFor(Duration.ofSeconds(windowSeconds).toNanos());
          long medianNs = Math.round(1e6 * medianMs.applyAsDouble(++window));
          return new WarmUpLoad.Sample(medianNs == 0 ? 0 : operationsPerWindow, medianNs);
        });
  }
}
