package io.rvi.bench.load;

import io.rvi.bench.os.TimedWaits;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The real clock: {@link System#nanoTime} rounded down to 100 ns, with waits that park. */
final class SystemClock implements LoadClock {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  /**
   * The clock's resolution. The last two digits of a nanosecond time are noise, far below the
   * duration of any wake-up or socket call. Dropping them lets files with millions of times
   * compress better.
   */
  private static final long GRAIN_NS = 100;

  /**
   * The maximum time to spin at the end of a wait. A thread on an idle virtual CPU wakes about 0.1
   * ms late, which would count as response time. Each wait therefore ends by spinning, but only for
   * a small fraction of the wait.
   */
  private static final long SPIN_MAX_NS = 200_000;

  private static final int SPIN_PART = 25;

  @Override
  public long nowNs() {
    long nowNs = System.nanoTime();
    return nowNs - Math.floorMod(nowNs, GRAIN_NS);
  }

  @Override
  public boolean acquire(Semaphore permits, int count, long untilNs) throws InterruptedException {
    return permits.tryAcquire(count, untilNs - nowNs(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void parkUntil(long timeNs) throws InterruptedException {
    long spinNs = Math.min(SPIN_MAX_NS, (timeNs - nowNs()) / SPIN_PART);
    while (timeNs - nowNs() > 0) {
      TimedWaits.parkUntil(timeNs - spinNs);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  @Override
  public long processorNs() {
    return THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : -1;
  }

  @Override
  public Promptness prompt() {
    return PromptThread.enter();
  }
}
