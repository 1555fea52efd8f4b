package io.rvi.bench.finding;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.load.Arrivals;
import io.rvi.bench.load.LoadResult;
import io.rvi.bench.load.OpenLoop;
import io.rvi.bench.load.OpenLoopPlan;
import io.rvi.bench.load.ScriptedLog;
import io.rvi.bench.load.VirtualClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests how a cell's tail latency is judged against the baselines that are measured before and
 * after the cell.
 */
final class BaselineAtRateTest {
  private static final double P99 = 0.99;
  private static final double MS_NS = 1e6;
  private static final int ENOUGH_S = 3;

  /** A load of 1,000 operations per second, served one at a time in {@code serviceMs} each. */
  private static LoadResult baseline(double serviceMs, int seconds) throws InterruptedException {
    VirtualClock clock = new VirtualClock();
    OpenLoopPlan plan =
        new OpenLoopPlan(
            new Arrivals.Constant(1_000),
            Duration.ZERO,
            Duration.ofSeconds(seconds),
            100_000,
            Duration.ofSeconds(30));
    return new OpenLoop(plan, ScriptedLog.queue(clock, (long) (serviceMs * MS_NS)), clock).run();
  }

  @Test
  void shouldTellTheMeanOfBoth() throws Exception {
    BaselineAtRate baseline = new BaselineAtRate(baseline(0.2, ENOUGH_S), baseline(0.6, ENOUGH_S));

    assertThat(baseline.carries(P99)).isTrue();
    assertThat(baseline.ns(P99)).isEqualTo(0.4 * MS_NS);
  }

  @Test
  void shouldCarryNothingWhereABaselineMissedTheRate() throws Exception {
    LoadResult fine = baseline(0.2, ENOUGH_S);
    LoadResult missed = baseline(1.5, ENOUGH_S);

    assertThat(new BaselineAtRate(fine, missed).carries(P99)).isFalse();
    assertThat(new BaselineAtRate(missed, fine).carries(P99)).isFalse();
  }

  @Test
  void shouldCarryNoPercentileOfTooFewOperations() throws Exception {
    assertThat(new BaselineAtRate(baseline(0.2, ENOUGH_S), baseline(0.2, 1)).carries(P99))
        .isFalse();
  }
}
