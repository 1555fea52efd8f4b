package io.rvi.bench.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.rvi.bench.load.LoadClock;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** Tests that the clock never runs backwards, which matters because operations are timed on it. */
final class HoldableClockTest {
  @Test
  void shouldNotRunBackwardsIfAPauseBeginsDuringAReading() {
    TickingClock system = new TickingClock();
    HoldableClock clock = new HoldableClock(system);
    system.beforeNextReading = clock::hold;

    long duringNs = clock.nowNs();

    assertThat(clock.nowNs()).isGreaterThanOrEqualTo(duringNs);
    clock.release();
    assertThat(clock.nowNs()).isGreaterThan(duringNs);
  }

  /**
   * A clock that advances with each reading. It can run an action just before a reading, to
   * simulate another thread.
   */
  private static final class TickingClock implements LoadClock {
    private Runnable beforeNextReading = () -> {};
    private long nowNs;

    @Override
    public long nowNs() {
      Runnable other = beforeNextReading;
      beforeNextReading = () -> {};
      other.run();
      return ++nowNs;
    }

    @Override
    public void parkUntil(long timeNs) {
      nowNs = Math.max(nowNs, timeNs);
    }

    @Override
    public boolean acquire(Semaphore permits, int count, long untilNs) {
      return permits.tryAcquire(count);
    }
  }
}
