package io.rvi.bench.trial;

import io.rvi.api.Consistency;
import io.rvi.bench.history.RecordedReader;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread that tails a log's committed records. It has one read in flight at a time, and records
 * each read in the history.
 */
final class FollowingReader {
  private static final int READ_BYTES = 64 << 10;

  /** The polling interval, which also applies after a failed read. */
  private static final long READ_EVERY_NS = 10_000_000;

  private final Thread thread;
  private volatile boolean isStopped;

  private FollowingReader(RecordedReader reader, Consistency level, boolean keepsAll) {
    thread = new Thread(() -> read(reader, level, keepsAll), "load-reader");
    thread.setDaemon(true);
  }

  /**
   * Starts the reader. Unless {@code keepsAll} is set, it skips records that retention has deleted.
   */
  static FollowingReader start(RecordedReader reader, Consistency level, boolean keepsAll) {
    FollowingReader following = new FollowingReader(reader, level, keepsAll);
    following.thread.start();
    return following;
  }

  private void read(RecordedReader reader, Consistency level, boolean keepsAll) {
    long next = 0;
    while (!isStopped) {
      long dueNs = System.nanoTime() + READ_EVERY_NS;
      try {
        next =
            keepsAll
                ? reader.read(next, READ_BYTES, level).join().nextOffset()
                : reader.follow(next, READ_BYTES, level).join();
      } catch (CompletionException recorded) {
        // The failure is already recorded in the history. The next read requests the same records
        // again.
      }
      LockSupport.parkNanos(dueNs - System.nanoTime());
    }
  }

  /**
   * Stops the reader, and waits until its last read is in the history. The client's deadline bounds
   * the wait.
   */
  void stop() throws InterruptedException {
    abort();
    thread.join();
  }

  /** Tells the reader to stop, without waiting for a read in flight. */
  void abort() {
    isStopped = true;
  }
}
