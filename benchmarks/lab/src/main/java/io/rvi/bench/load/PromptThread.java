package io.rvi.bench.load;

import io.rvi.bench.os.Linux;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the calling thread's wake-ups as precise as possible without spinning.
 *
 * <p>Linux wakes a normal thread up to 50 microseconds late (prctl(2), PR_SET_TIMERSLACK), and
 * makes it compete with the nodes for a CPU, which would not happen to a sender on its own machine.
 * This class therefore requests the minimum timer slack and the lowest real-time priority
 * (sched_setscheduler(2), SCHED_FIFO). The thread then gets a CPU immediately, and keeps it only
 * while it has work. If that is forbidden or unsupported, the thread is unchanged, and the cost
 * shows in each operation's lateness.
 */
final class PromptThread implements LoadClock.Promptness {
  private static final Logger LOG = LoggerFactory.getLogger(PromptThread.class);
  private static final int PR_SET_TIMERSLACK = 29;
  private static final long LEAST_SLACK = 1;

  /** The value that restores the thread's initial timer slack. */
  private static final long DEFAULT_SLACK = 0;

  private static final int CALLING_THREAD = 0;
  private static final int SCHED_OTHER = 0;

  /**
   * The flag that prevents new threads from inheriting the real-time priority. A client may start
   * such threads during an append.
   */
  private static final int SCHED_RESET_ON_FORK = 0x40000000;

  private static final int SCHED_FIFO = 1;
  private static final int LOWEST = 1;

  private final boolean exact;
  private final boolean realTime;

  private PromptThread(boolean exact, boolean realTime) {
    this.exact = exact;
    this.realTime = realTime;
  }

  /** Applies the settings to the calling thread, until that thread closes the returned object. */
  static PromptThread enter() {
    return new PromptThread(slack(LEAST_SLACK), schedule(SCHED_FIFO | SCHED_RESET_ON_FORK, LOWEST));
  }

  private static boolean slack(long ns) {
    return Linux.call("prctl", PR_SET_TIMERSLACK, ns, 0L, 0L, 0L);
  }

  /**
   * Sets the calling thread's scheduling policy and priority, and returns whether that succeeded.
   */
  private static boolean schedule(int policy, int priority) {
    return Linux.call("sched_setscheduler", CALLING_THREAD, policy, new int[] {priority});
  }

  @Override
  public boolean realTime() {
    return realTime;
  }

  @Override
  public void close() {
    // Restore the timer slack. New threads and processes inherit it, so some nodes would otherwise
    // get more precise timers than others.
    if (exact && !slack(DEFAULT_SLACK)) {
      LOG.warn("the sender's thread, and what it starts, keep their exact timers");
    }
    // Keep SCHED_RESET_ON_FORK, because only a privileged thread may clear it. The flag does not
    // affect the children of a normally scheduled thread.
    if (realTime && !schedule(SCHED_OTHER | SCHED_RESET_ON_FORK, 0)) {
      LOG.warn("the sender's thread keeps its real-time priority");
    }
  }
}
