package io.rvi.bench.internal.trial.audit;

import io.rvi.api.Consistency;
import io.rvi.bench.check.RecordedReader;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;

/** A thread that reads what a log commits, one recorded read at a time. */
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

  /** Unless the log keeps all its records, the reader skips those that were deleted. */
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
        // The failure is in the history. The next read requests the same records again.
      }
      LockSupport.parkNanos(dueNs - System.nanoTime());
    }
  }

  /** Returns once the last read is in the history. A read ends by its client's deadline. */
  void stop() throws InterruptedException {
    abort();
    thread.join();
  }

  /** Starts no further read. */
  void abort() {
    isStopped = true;
  }
}
