package io.rvi.bench.load;

import java.util.concurrent.Semaphore;

/** The clock of a load, in monotonic nanoseconds from an arbitrary origin. */
public interface LoadClock {
  /** The current time, which never decreases. */
  long nowNs();

  /**
   * Waits until a time on this clock, and returns at once if it has passed.
   *
   * @implSpec Must not return early. Must sleep for nearly all of the wait, because a spinning
   *     sender takes a core away from the system under test.
   */
  void parkUntil(long timeNs) throws InterruptedException;

  /** Waits for permits until a time on this clock, and returns whether it acquired them. */
  boolean acquire(Semaphore permits, int count, long untilNs) throws InterruptedException;

  /** The calling thread's CPU time so far; negative if it is unknown. */
  default long processorNs() {
    return -1;
  }

  /**
   * Makes the calling thread's wake-ups as precise as possible, until the returned object is
   * closed.
   */
  default Promptness prompt() {
    return () -> {};
  }

  /** The scheduling settings that give a thread precise wake-ups. */
  interface Promptness extends AutoCloseable {
    /** Whether the thread has real-time priority. */
    default boolean realTime() {
      return false;
    }

    /**
     * Restores normal scheduling. This must be called by the thread whose scheduling was changed.
     */
    @Override
    void close();
  }

  /** The clock of this machine. */
  static LoadClock system() {
    return new SystemClock();
  }
}
