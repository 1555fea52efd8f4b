package io.rvi.isr.log;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Does slow disk work, one piece after another, on a thread of a shared pool. Used by the owner
 * thread; each piece is prepared there just before it runs, and ends there.
 */
public final class DiskLane {
  /**
   * How long a close waits for the piece under way: a disk that takes longer is as good as dead.
   */
  private static final long CLOSE_MS_MAX = 10_000;

  private final Executor pool;
  private final Executor owner;
  private final Consumer<IOException> failed;
  private final ArrayDeque<Task> queue = new ArrayDeque<>();
  private @Nullable CountDownLatch underWay;
  private boolean closed;

  /** Why a piece failed; set before its latch opens, and thus before the owner is told. */
  private volatile @Nullable IOException broken;

  /**
   * A lane with nothing to do.
   *
   * @param pool does the work
   * @param owner runs a task on the owner's thread
   * @param failed told there when a piece failed; no other is done then
   */
  public DiskLane(Executor pool, Executor owner, Consumer<IOException> failed) {
    this.pool = pool;
    this.owner = owner;
    this.failed = failed;
  }

  /** Work that may block; runs on a pool thread and touches no state of the owner's. */
  public interface Work {
    /** Does it. */
    void run() throws IOException;
  }

  private record Task(Supplier<Work> prepare, Runnable done) {}

  /**
   * Queues a piece of work.
   *
   * @param prepare called on the owner thread when its turn comes: captures what it needs
   * @param done called on the owner thread when it succeeded
   */
  public void submit(Supplier<Work> prepare, Runnable done) {
    if (!closed) {
      queue.add(new Task(prepare, done));
      startNext();
    }
  }

  private void startNext() {
    Task task = underWay == null ? queue.poll() : null;
    if (task == null) {
      return;
    }
    Work work = task.prepare().get();
    CountDownLatch latch = new CountDownLatch(1);
    underWay = latch;
    pool.execute(() -> runPiece(task, work, latch));
  }

  private void runPiece(Task task, Work work, CountDownLatch latch) {
    @Nullable IOException failure = null;
    try {
      work.run();
    } catch (IOException e) {
      failure = e;
      broken = e;
    } catch (RuntimeException | Error e) {
      // Whatever it was, nobody knows what is on disk now; and who waits has to hear of it.
      failure = new IOException("the disk operation failed with " + e, e);
      broken = failure;
    } finally {
      latch.countDown();
    }
    IOException outcome = failure;
    try {
      owner.execute(() -> ended(task, outcome));
    } catch (RejectedExecutionException e) {
      // The owner has ended, and with it everybody who could wait for this.
    }
  }

  private void ended(Task task, @Nullable IOException failure) {
    underWay = null;
    if (closed) {
      return;
    }
    if (failure != null) {
      closed = true;
      queue.clear();
      failed.accept(failure);
      return;
    }
    task.done().run();
    startNext();
  }

  /**
   * Waits until no piece is under way; those queued stay queued.
   *
   * @throws IOException when that piece failed, or takes too long
   */
  public void await() throws IOException {
    CountDownLatch latch = underWay;
    try {
      if (latch != null && !latch.await(CLOSE_MS_MAX, TimeUnit.MILLISECONDS)) {
        throw new IOException("the disk did not respond within " + CLOSE_MS_MAX + " ms");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the disk", e);
    }
    IOException cause = broken;
    if (latch != null && cause != null) {
      throw new IOException("a disk operation in progress failed: " + cause.getMessage(), cause);
    }
  }

  /** Takes no more work and forgets what is queued; what is under way goes on unheard. */
  public void close() {
    closed = true;
    queue.clear();
  }
}
