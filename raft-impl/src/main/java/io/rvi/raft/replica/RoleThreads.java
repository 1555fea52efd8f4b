package io.rvi.raft.replica;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the follower, candidate and leader threads that survive the close of a division, which is
 * Ratis's term for one server's replica of a group.
 *
 * <p>Ratis changes roles under the division's lock but closes without it. A role change that
 * overlaps the close can start the new role's thread after the close has stopped the old role's
 * thread. Follower and leader threads never check whether their division is closed, but they exit
 * when interrupted.
 */
final class RoleThreads {
  private static final Logger LOG = LoggerFactory.getLogger(RoleThreads.class);

  /**
   * The time limit of {@link #end}. A leader holds the division's lock while it steps down, so the
   * limit is twice the maximum duration of a step-down.
   */
  private static final Duration WAIT_MAX = Duration.ofSeconds(10);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private RoleThreads() {}

  /**
   * Waits until some thread has closed the division, then interrupts the division's remaining
   * threads until they exit. Gives up after {@link #WAIT_MAX}.
   */
  static void end(RaftServer.Division division) {
    long startNanos = System.nanoTime();
    // Interrupt only after the close has finished, because a role thread may be the one that is
    // closing the division.
    while (division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSED
        || interruptAny(division)) {
      if (System.nanoTime() - startNanos > WAIT_MAX.toNanos()) {
        LOG.warn(
            "{}: not fully stopped after {}; still running: {}",
            division.getMemberId(),
            WAIT_MAX,
            of(division));
        return;
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /**
   * Interrupts the division's threads, and returns whether there were any. No role change is in
   * progress while this method holds the division's lock, and a closed division refuses the
   * requests that would begin one. So once this method finds no thread, no new thread can start.
   */
  private static boolean interruptAny(RaftServer.Division division) {
    synchronized (division) {
      List<Thread> threads = of(division);
      threads.forEach(Thread::interrupt);
      return !threads.isEmpty();
    }
  }

  /**
   * The division's own threads. They are matched by name, because threads of shared pools inherit
   * their creator's thread group.
   */
  private static List<Thread> of(RaftServer.Division division) {
    ThreadGroup group = division.getThreadGroup();
    Thread[] threads = new Thread[group.activeCount() + 1];
    int count = group.enumerate(threads);
    while (count == threads.length) {
      threads = new Thread[2 * count];
      count = group.enumerate(threads);
    }
    String prefix = division.getMemberId().toString();
    return Arrays.stream(threads, 0, count)
        .filter(thread -> thread.getName().startsWith(prefix))
        .toList();
  }
}
