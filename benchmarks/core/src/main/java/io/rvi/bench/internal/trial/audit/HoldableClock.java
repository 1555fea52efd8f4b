package io.rvi.bench.internal.trial.audit;

import io.rvi.bench.load.LoadClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A system clock that can be paused. A load on this clock sends nothing during a pause, and its
 * timestamps have no gap.
 */
final class HoldableClock implements LoadClock {
  private final LoadClock system = LoadClock.system();
  private volatile State state = new State(0, 0, null);

  /**
   * The whole state in one immutable value, so that readers need no lock.
   *
   * @param behindNs the total time for which the clock has been paused
   * @param heldAtNs the clock's reading while it is paused
   * @param released null while the clock runs
   */
  private record State(long behindNs, long heldAtNs, @Nullable CountDownLatch released) {}

  /** Pauses the clock, unless it is already paused. */
  synchronized void hold() {
    if (state.released() == null) {
      state = new State(state.behindNs(), nowNs(), new CountDownLatch(1));
    }
  }

  /** Resumes the clock from the reading at which it was paused. */
  synchronized void release() {
    CountDownLatch released = state.released();
    if (released != null) {
      state = new State(system.nowNs() - state.heldAtNs(), 0, null);
      released.countDown();
    }
  }

  @Override
  public long nowNs() {
    State now = state;
    return now.released() == null ? system.nowNs() - now.behindNs() : now.heldAtNs();
  }

  @Override
  public void parkUntil(long timeNs) throws InterruptedException {
    do {
      State now = state;
      CountDownLatch released = now.released();
      if (released == null) {
        system.parkUntil(timeNs + now.behindNs());
      } else {
        released.await();
      }
    } while (nowNs() < timeNs);
  }

  @Override
  public boolean acquire(Semaphore permits, int count, long untilNs) throws InterruptedException {
    return system.acquire(permits, count, untilNs + state.behindNs());
  }

  @Override
  public long processorNs() {
    return system.processorNs();
  }

  @Override
  public LoadClock.Promptness prompt() {
    return system.prompt();
  }
}
