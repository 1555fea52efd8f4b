package io.rvi.bench.link;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.rvi.bench.os.Linux;
import java.util.concurrent.ThreadFactory;

/**
 * Creates daemon threads with minimal timer slack for the event loops. By default Linux may wake a
 * thread 50 microseconds late, which would add to every delay (prctl(2), PR_SET_TIMERSLACK).
 */
final class PromptThreads implements ThreadFactory {
  private static final int PR_SET_TIMERSLACK = 29;
  private static final long LEAST_NS = 1;

  private final ThreadFactory threads = new DefaultThreadFactory("lab-link", true);

  @Override
  public Thread newThread(Runnable body) {
    return threads.newThread(
        () -> {
          Linux.call("prctl", PR_SET_TIMERSLACK, LEAST_NS, 0L, 0L, 0L);
          body.run();
        });
  }
}
