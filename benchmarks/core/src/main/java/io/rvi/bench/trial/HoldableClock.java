package io.rvi.bench.trial;

import io.rvi.bench.load.LoadClock;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/**
 * A system clock that can be paused. A load on this clock sends nothing during a pause, and its
 * timestamps have no gap.
 */
final class HoldableClock implements LoadClock {
  private final LoadClock system;

  /**
   * The lock that is held while a pause begins or ends. Without it, a thread that reads the clock
   * as a pause begins could see a time later than the one at which the clock stops. Time would then
   * run backwards.
   */
  private final StampedLock change = new StampedLock();

  private volatile State state = new State(0, 0, null);

  /**
   * The whole state in one immutable value, so that readers normally need no lock.
   *
   * @param behindNs the total time for which the clock has been paused
   * @param heldAtNs the clock's reading while it is paused
   * @param released null while the clock runs
   */
  private record State(long behindNs, long heldAtNs, @Nullable CountDownLatch released) {}

  HoldableClock() {
    this(LoadClock.system());
  }

  HoldableClock(LoadClock system) {
    this.system = system;
  }

  /** Pauses the clock, unless it is already paused. */
  void hold() {
    long stamp = change.writeLock();
    try {
      if (state.released() == null) {
        state = new State(state.behindNs(), read(), new CountDownLatch(1));
      }
    } finally {
      change.unlockWrite(stamp);
    }
  }

  /** Resumes the clock from the reading at which it was paused. */
  void release() {
    long stamp = change.writeLock();
    try {
      CountDownLatch released = state.released();
      if (released != null) {
        state = new State(system.nowNs() - state.heldAtNs(), 0, null);
        released.countDown();
      }
    } finally {
      change.unlockWrite(stamp);
    }
  }

  @Override
  public long nowNs() {
    long stamp = change.tryOptimisticRead();
    long nowNs = read();
    if (change.validate(stamp)) {
      return nowNs;
    }
    stamp = change.readLock();
    try {
      return read();
    } finally {
      change.unlockRead(stamp);
    }
  }

  private long read() {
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
