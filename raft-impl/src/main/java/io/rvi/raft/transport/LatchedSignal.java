package io.rvi.raft.transport;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * Wakes one thread, and retains a signal that arrives before the thread waits. Ratis's own class
 * loses such a signal and relies on the next one.
 */
final class LatchedSignal extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  LatchedSignal(Object name) {
    super(name);
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
    signals.drainPermits();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean signalled = time > 0 && signals.tryAcquire(time, unit);
    return signals.drainPermits() > 0 || signalled;
  }

  @Override
  public void signal() {
    if (signals.availablePermits() == 0) {
      signals.release();
    }
  }
}
