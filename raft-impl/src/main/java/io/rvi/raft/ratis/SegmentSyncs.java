package io.rvi.raft.ratis;

import io.rvi.raft.storage.DurableFiles;
import io.rvi.raft.storage.UnsyncedSegments;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ThreadFactoryBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the full segments of a log without fsync in the background and in order, and records its
 * progress in the log's {@link UnsyncedSegments}. Only one thread at a time may call it.
 */
final class SegmentSyncs {
  /** Bounds what a power loss can take, and the open files. The log's writer waits at the bound. */
  static final int PENDING_MAX = 4;

  /** Has at most one thread for each log, so that a hung file holds up no other log. */
  private static final Executor THREADS =
      Executors.newCachedThreadPool(
          new ThreadFactoryBuilder().setDaemon(true).setNameFormat("raft-segment-sync-%d").build());

  private static final long NO_MARKER = -1;

  private final UnsyncedSegments marker;
  private final Executor inOrder;
  private final Semaphore room = new Semaphore(PENDING_MAX);

  /** The marker's index. While syncs are pending, only they change it. */
  private volatile long marked = NO_MARKER;

  private volatile @Nullable IOException failure;

  SegmentSyncs(UnsyncedSegments marker) {
    this(marker, MoreExecutors.newSequentialExecutor(THREADS));
  }

  SegmentSyncs(UnsyncedSegments marker, Executor inOrder) {
    this.marker = marker;
    this.inOrder = inOrder;
  }

  /**
   * Takes over a full segment's channel, to sync and close it later. Returns false if the marker
   * cannot be written, for example on a full disk. The caller must then do both itself.
   */
  boolean closeLater(FileChannel channel, long firstIndex) {
    if (marked == NO_MARKER) {
      try {
        marker.begin(firstIndex);
      } catch (IOException e) {
        return false;
      }
      marked = firstIndex;
    }
    room.acquireUninterruptibly();
    inOrder.execute(() -> syncAndClose(channel, firstIndex));
    return true;
  }

  private void syncAndClose(FileChannel channel, long firstIndex) {
    try (channel) {
      if (failure == null) {
        channel.force(false);
        marker.advance(marked, firstIndex + 1);
        marked = firstIndex + 1;
      }
    } catch (IOException e) {
      failure = e;
    } finally {
      room.release();
    }
  }

  /** Syncs the log's directory at once. A failure fails the next flush, so it is never retried. */
  void syncNames() {
    try {
      DurableFiles.force(marker.home().resolve("current"));
    } catch (IOException e) {
      failure = e;
    }
  }

  /** Throws if a sync has failed. The system may then have dropped what it could not write. */
  void check() throws IOException {
    IOException failed = failure;
    if (failed != null) {
      throw new IOException("can't sync the log in " + marker.home(), failed);
    }
  }

  /** Waits for all syncs, and deletes the marker. */
  void finish() throws IOException {
    room.acquireUninterruptibly(PENDING_MAX);
    room.release(PENDING_MAX);
    check();
    if (marked != NO_MARKER) {
      marked = NO_MARKER;
      marker.end();
    }
  }
}
