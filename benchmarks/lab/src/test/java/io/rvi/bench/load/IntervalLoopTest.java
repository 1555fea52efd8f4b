package io.rvi.bench.load;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Runs loads of 1,000 operations a second, in groups of ten, on a virtual clock. */
final class IntervalLoopTest {
  private static final long SECOND_NS = 1_000_000_000L;
  private static final Duration DEADLINE = Duration.ofSeconds(2);

  private final VirtualClock clock = new VirtualClock();
  private final long startNs = clock.nowNs();
  private final List<Long> indexes = new ArrayList<>();

  @Test
  void shouldCountEachMeasuredOperationInTheIntervalInWhichItWasDue() throws Exception {
    IntervalLoop loop = loop(3, false, index -> completedFuture(""));

    loop.send();

    assertThat(counts(intervals(loop), "write.response")).containsExactly(1_000L, 1_000L, 1_000L);
    assertThat(loop.sent()).as("with the lead-in").isEqualTo(4_000);
    assertThat(loop.achievedPerSecond()).isEqualTo(1_000);
    assertThat(indexes).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void shouldChargeAStallToEveryOperationThatWasDueDuringIt() throws Exception {
    IntervalLoop loop =
        loop(3, false, index -> takes(index == startNs + 2 * SECOND_NS ? SECOND_NS / 2 : 0));

    loop.send();

    List<Map<String, Histogram>> all = intervals(loop);
    Histogram stalled = Objects.requireNonNull(all.get(1).get("write.response"));
    assertThat(stalled.getMaxValue()).isCloseTo(SECOND_NS / 2, withinPercentage(1));
    assertThat(stalled.getValueAtPercentile(75)).isCloseTo(SECOND_NS / 4, withinPercentage(5));
    assertThat(Objects.requireNonNull(all.get(2).get("write.response")).getMaxValue())
        .isLessThan(1_000);
  }

  @Test
  void shouldSkipWhatTheSenderCannotSendAndEndNearlyOnTime() throws Exception {
    IntervalLoop loop = loop(60, false, index -> takes(SECOND_NS / 100));

    loop.send();

    List<Map<String, Histogram>> all = intervals(loop);
    assertThat(clock.nowNs() - startNs).isBetween(61 * SECOND_NS, 67 * SECOND_NS);
    assertThat(loop.achievedPerSecond()).isCloseTo(100, withinPercentage(1));
    assertThat(counts(all, "write.lateness")).containsOnly(1_000L);
    assertThat(counts(all, "write.response.overflowed").get(59)).isBetween(890L, 910L);
  }

  @Test
  void shouldGiveUpOnAnOperationAfterItsDeadline() throws Exception {
    CompletableFuture<String> late = new CompletableFuture<>();
    IntervalLoop loop =
        loop(2, false, index -> index == startNs + SECOND_NS ? late : completedFuture(""));

    loop.send();

    List<Map<String, Histogram>> all = intervals(loop);
    late.complete("");
    assertThat(counts(all, "write.response")).containsExactly(999L, 1_000L);
    assertThat(counts(all, "write.response.timed_out")).containsExactly(1L, 0L);
  }

  @Test
  void shouldTellARecordThatNoConsumerReceivedFromOneThatWasNeverAppended() throws Exception {
    long failing = startNs + SECOND_NS;
    long missed = startNs + 2 * SECOND_NS;
    IntervalLoop loop =
        loop(
            2,
            true,
            index ->
                index == failing
                    ? CompletableFuture.failedFuture(new IllegalStateException())
                    : completedFuture(""));

    loop.send();
    indexes.stream()
        .filter(index -> index != failing && index != missed)
        .forEach(index -> loop.received(index, index + 5_000_000));
    loop.received(7, clock.nowNs());

    List<Map<String, Histogram>> all = intervals(loop);
    assertThat(counts(all, "read.response")).containsExactly(999L, 999L);
    assertThat(counts(all, "read.response.not_committed")).containsExactly(1L, 0L);
    assertThat(counts(all, "read.response.timed_out")).containsExactly(0L, 1L);
    assertThat(Objects.requireNonNull(all.get(0).get("read.response")).getMaxValue())
        .isCloseTo(5_000_000, withinPercentage(1));
    assertThat(loop.firstError()).containsInstanceOf(IllegalStateException.class);
  }

  private CompletableFuture<?> takes(long lengthNs) {
    clock.parkUntil(clock.nowNs() + lengthNs);
    return completedFuture("");
  }

  private IntervalLoop loop(int seconds, boolean awaitsReceipts, Operation operation) {
    return new IntervalLoop(
        new IntervalLoop.Plan(
            new Arrivals.Constant(100),
            10,
            Duration.ofSeconds(1),
            Duration.ofSeconds(seconds),
            seconds,
            DEADLINE,
            awaitsReceipts),
        index -> {
          indexes.add(index);
          return operation.start(index);
        },
        clock);
  }

  private static List<Map<String, Histogram>> intervals(IntervalLoop loop)
      throws InterruptedException {
    List<Map<String, Histogram>> all = new ArrayList<>();
    assertThat(loop.advance(Long.MAX_VALUE, one -> all.add(one.byTag(DEADLINE.toNanos()))))
        .isFalse();
    return all;
  }

  private static List<Long> counts(List<Map<String, Histogram>> intervals, String tag) {
    return intervals.stream()
        .map(one -> one.getOrDefault(tag, LoadInterval.histogram()).getTotalCount())
        .toList();
  }
}
