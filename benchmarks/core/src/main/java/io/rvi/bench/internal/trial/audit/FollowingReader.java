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

  private FollowingReader(RecordedReader reader, Consistency level) {
    thread = new Thread(() -> read(reader, level), "load-reader");
    thread.setDaemon(true);
  }

  static FollowingReader start(RecordedReader reader, Consistency level) {
    FollowingReader following = new FollowingReader(reader, level);
    following.thread.start();
    return following;
  }

  private void read(RecordedReader reader, Consistency level) {
    long next = 0;
    while (!isStopped) {
      long dueNs = System.nanoTime() + READ_EVERY_NS;
      try {
        next = reader.read(next, READ_BYTES, level).join().nextOffset();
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
