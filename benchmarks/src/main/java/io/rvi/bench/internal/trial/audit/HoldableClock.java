package io.rvi.bench.internal.trial.audit;

import io.rvi.bench.load.LoadClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The machine's clock, which can stand still. A load on it sends nothing meanwhile, and has no gap
 * in its times.
 */
final class HoldableClock implements LoadClock {
  private final LoadClock system = LoadClock.system();
  private volatile State state = new State(0, 0, null);

  /**
   * One value, so that readers need no lock.
   *
   * @param behindNs the time that it has stood still so far
   * @param heldAtNs its reading while it is held
   * @param released null while it runs
   */
  private record State(long behindNs, long heldAtNs, @Nullable CountDownLatch released) {}

  /** Stops the time, unless it stands already. */
  synchronized void hold() {
    if (state.released() == null) {
      state = new State(state.behindNs(), nowNs(), new CountDownLatch(1));
    }
  }

  /** Lets the time go on from where it stood. */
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
