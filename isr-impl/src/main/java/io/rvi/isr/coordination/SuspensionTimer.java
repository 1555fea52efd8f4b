package io.rvi.isr.coordination;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Once the connection has been broken for too long, warns that the session may be lost. Used on the
 * event loop.
 */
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

  /** Starts the timer when the connection breaks, unless it is already running. */
  void arm(int sessionTimeoutMs) {
    if (armed == null) {
      // Up to two thirds of the session timeout may have passed since the server last heard from
      // this node. Wait for half of the remaining third.
      armed =
          loop.schedule(
              () -> loopExecutor.run(this::expire), sessionTimeoutMs / 6, TimeUnit.MILLISECONDS);
    }
  }

  /** Stops the timer, because the connection is back or the session is certainly lost. */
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
