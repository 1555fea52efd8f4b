package io.rvi.bench.cli.jmh;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides which thread finishes a JMH command: the command's own thread, or a shutdown hook after
 * Ctrl-C. The signal also makes the running fork fail, so both threads may try to finish the
 * command. The thread that comes second waits for the first.
 */
final class JmhInterruption implements AutoCloseable {
  private static final int WAIT_MAX_S = 60;

  private final AtomicBoolean isClaimed = new AtomicBoolean();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Thread hook;

  /** Runs {@code keep} if the process is asked to terminate before {@link #claim} succeeds. */
  JmhInterruption(Runnable keep) {
    hook = new Thread(() -> interrupt(keep), "keep-finished-forks");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void interrupt(Runnable keep) {
    if (isClaimed.compareAndSet(false, true)) {
      try {
        keep.run();
      } finally {
        ended.countDown();
      }
    } else {
      awaitEnd();
    }
  }

  /**
   * Tries to claim the right to finish the command, and returns whether that succeeded. After a
   * successful claim, a shutdown waits for {@link #close}.
   */
  boolean claim() {
    // Detect a shutdown by removing a dummy hook. The removal throws once shutdown has begun.
    if (remove(new Thread(() -> {})) && isClaimed.compareAndSet(false, true)) {
      return true;
    }
    awaitEnd();
    return false;
  }

  private void awaitEnd() {
    try {
      var unused = ended.await(WAIT_MAX_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Removes a shutdown hook. Returns false if the process is already shutting down. */
  private static boolean remove(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
      return true;
    } catch (IllegalStateException e) {
      return false;
    }
  }

  @Override
  public void close() {
    ended.countDown();
    var unused = remove(hook);
  }
}
