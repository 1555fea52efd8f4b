package io.rvi.bench.baseline;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Syncs a leader's file on another thread. Each fsync covers all records written before it. */
final class BackgroundSync {
  private final BaselineStorage file;
  private final Runnable onProgress;
  private final Thread thread = new Thread(this::syncForever, "floor-sync");

  /** Counts records: {@code synced <= written}. */
  private volatile long written;

  private volatile long synced;
  private volatile @Nullable IOException failure;

  private BackgroundSync(BaselineStorage file, Runnable onProgress) {
    this.file = file;
    this.onProgress = onProgress;
  }

  /** Starts the thread if the file needs fsyncs. It calls {@code onProgress} after each. */
  static BackgroundSync start(BaselineStorage file, Runnable onProgress) {
    BackgroundSync sync = new BackgroundSync(file, onProgress);
    if (file.syncs()) {
      sync.thread.setDaemon(true);
      sync.thread.start();
    }
    return sync;
  }

  /** Reports the total number of records that the file has been given. */
  void written(long records) {
    written = records;
    if (file.syncs()) {
      LockSupport.unpark(thread);
    }
  }

  /**
   * Returns the number of records that may count toward a commit.
   *
   * @throws IOException if an fsync has failed
   */
  long stored() throws IOException {
    if (failure != null) {
      throw new IOException("the baseline's leader cannot sync its file", failure);
    }
    return file.syncs() ? synced : written;
  }

  private void syncForever() {
    try {
      while (true) {
        long covered = written;
        if (covered == synced) {
          LockSupport.park();
        } else {
          file.sync();
          synced = covered;
          onProgress.run();
        }
      }
    } catch (IOException e) {
      failure = e;
      onProgress.run();
    }
  }
}
