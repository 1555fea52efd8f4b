package io.rvi.isr.coordination;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells, once a connection is broken for long, that the session may be lost. Used on the loop. */
final class SuspensionTimer {
  private final ScheduledExecutorService loop;
  private final LoopExecutor loopExecutor;
  private final Runnable suspended;
  private @Nullable ScheduledFuture<?> armed;

  SuspensionTimer(ScheduledExecutorService loop, LoopExecutor loopExecutor, Runnable suspended) {
    this.loop = loop;
    this.loopExecutor = loopExecutor;
    this.suspended = suspended;
  }

  /** The connection broke; does nothing when it is known already. */
  void arm(int sessionTimeoutMs) {
    if (armed == null) {
      // The server has last heard of us up to two thirds of the timeout ago: half of the rest.
      armed =
          loop.schedule(
              () -> loopExecutor.run(this::expire), sessionTimeoutMs / 6, TimeUnit.MILLISECONDS);
    }
  }

  /** The connection is back, or the session is lost for certain. */
  void disarm() {
    if (armed != null) {
      armed.cancel(false);
      armed = null;
    }
  }

  private void expire() {
    if (armed != null) {
      armed = null;
      suspended.run();
    }
  }
}
