package io.rvi.bench.load;

import io.rvi.bench.lab.internal.host.Linux;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the calling thread woken as exactly as the kernel can without spinning. Linux wakes an
 * ordinary sleeping thread up to 50 microseconds late (prctl(2), PR_SET_TIMERSLACK), and lets it
 * wait for a processor behind the nodes that share the machine; a sender on a machine of its own
 * would not wait for them. So it asks for the least slack and for the lowest real-time priority
 * (sched_setscheduler(2), SCHED_FIFO), which takes a processor at once and holds it no longer than
 * the thread has something to do. Where that is not allowed or not known, the thread stays as it
 * is, and the lateness of each operation says what that costs.
 */
final class PromptThread implements LoadClock.Promptness {
  private static final Logger LOG = LoggerFactory.getLogger(PromptThread.class);
  private static final int PR_SET_TIMERSLACK = 29;
  private static final long LEAST_SLACK = 1;

  /** What the thread began with. */
  private static final long DEFAULT_SLACK = 0;

  private static final int CALLING_THREAD = 0;
  private static final int SCHED_OTHER = 0;

  /** Threads that a client starts from an append must not inherit the priority. */
  private static final int SCHED_RESET_ON_FORK = 0x40000000;

  private static final int SCHED_FIFO = 1;
  private static final int LOWEST = 1;

  private final boolean exact;
  private final boolean realTime;

  private PromptThread(boolean exact, boolean realTime) {
    this.exact = exact;
    this.realTime = realTime;
  }

  /** Asks for it, for the calling thread, until that closes what is returned. */
  static PromptThread enter() {
    return new PromptThread(slack(LEAST_SLACK), schedule(SCHED_FIFO | SCHED_RESET_ON_FORK, LOWEST));
  }

  private static boolean slack(long ns) {
    return Linux.call("prctl", PR_SET_TIMERSLACK, ns, 0L, 0L, 0L);
  }

  /** Whether the system has done it. */
  private static boolean schedule(int policy, int priority) {
    return Linux.call("sched_setscheduler", CALLING_THREAD, policy, new int[] {priority});
  }

  @Override
  public boolean realTime() {
    return realTime;
  }

  @Override
  public void close() {
    // Threads and processes that this one starts inherit it: nodes would be woken unlike others.
    if (exact && !slack(DEFAULT_SLACK)) {
      LOG.warn("the sender's thread, and what it starts, keep their exact timers");
    }
    // With the flag that cannot be taken back; it says nothing of an ordinary thread's children.
    if (realTime && !schedule(SCHED_OTHER | SCHED_RESET_ON_FORK, 0)) {
      LOG.warn("the sender's thread keeps its real-time priority");
    }
  }
}
