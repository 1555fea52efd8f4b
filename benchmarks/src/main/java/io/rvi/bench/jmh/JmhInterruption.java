package io.rvi.bench.jmh;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Decides who ends a JMH command: its own thread, or a shutdown hook after Ctrl-C. The signal also
 * fails the running fork, so both may try. The one that comes second waits for the other.
 */
final class JmhInterruption implements AutoCloseable {
  private static final int WAIT_MAX_S = 60;

  private final AtomicBoolean isClaimed = new AtomicBoolean();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final Thread hook;

  /** Runs {@code keep} if the process is told to end before {@link #claim} succeeds. */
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

  /** Whether the caller ends the command. If so, a signal from now on waits for {@link #close}. */
  boolean claim() {
    // Removing a hook that was never added shows whether shutdown has begun.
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

  /** Returns false if the process is ending. */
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
