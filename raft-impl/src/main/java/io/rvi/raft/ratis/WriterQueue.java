package io.rvi.raft.ratis;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;
import org.apache.ratis.util.DataBlockingQueue;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the queue of a log's writer, so that other work can run on the writer's thread
 * between two of its tasks. Ratis calls only the methods that are overridden here. Thread-safe.
 *
 * <p>That work may need a lock whose holder is adding a task. The queue's limits are therefore
 * suspended meanwhile, and only the node's memory budgets apply.
 */
final class WriterQueue extends DataBlockingQueue<Object> {
  private static final Members RATIS = Members.get();

  /** Is told of a log's tasks. */
  interface Listener {
    /** Called before a task is queued, under the log's lock. */
    void queuing(Object task);

    /** Called on the writer's thread before a task. Returns true if Ratis must not run it. */
    boolean takesOver(Object task);

    /** Called on the writer's thread after a task. */
    void ran(Object task);

    /** Called on the writer's thread when it has waited for a task in vain. */
    void idle();
  }

  private final Listener listener;

  // Guarded by this.
  private final Queue<Object> tasks = new ArrayDeque<>();
  private long bytes;
  private boolean isBetweenTasks;

  /** The truncations that are queued or running. Written under the lock. */
  private volatile int truncations;

  private volatile @Nullable Thread writer;
  private final AtomicBoolean isWakePlanned = new AtomicBoolean();

  // Accessed only on the writer's thread.
  private final Queue<Runnable> deferred = new ArrayDeque<>();
  private @Nullable Object running;

  WriterQueue(Object name, RaftProperties properties, Listener listener) {
    super(
        name,
        RaftServerConfigKeys.Log.queueByteLimit(properties),
        RaftServerConfigKeys.Log.queueElementLimit(properties),
        task -> 0);
    this.listener = listener;
  }

  /** Whether the caller is the log's writer, and may therefore {@link #defer} work. */
  boolean isWriterThread() {
    return Thread.currentThread().equals(writer);
  }

  /** Runs work once the present task has ended. */
  void defer(Runnable work) {
    deferred.add(work);
  }

  boolean isTruncating() {
    return truncations > 0;
  }

  @Override
  public boolean offer(Object task, TimeDuration timeout) throws InterruptedException {
    listener.queuing(task);
    long taskBytes = bytesOf(task);
    long endNanos = System.nanoTime() + timeout.toLong(TimeUnit.NANOSECONDS);
    synchronized (this) {
      while (!isBetweenTasks
          && !tasks.isEmpty()
          && (tasks.size() >= getElementLimit() || bytes + taskBytes > getByteLimit())) {
        long leftNanos = endNanos - System.nanoTime();
        if (leftNanos <= 0) {
          return false;
        }
        LockSupport.unpark(writer);
        TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
      }
      tasks.add(task);
      bytes += taskBytes;
      truncations += RATIS.truncateTask.isInstance(task) ? 1 : 0;
    }
    wakeWriter();
    return true;
  }

  /**
   * A network thread first passes on what it has received. A leader's entries thus leave before its
   * writer competes for a core, and the writer does not wake into locks that are still held.
   */
  private void wakeWriter() {
    Executor loop = ThreadExecutorMap.currentExecutor();
    if (loop == null) {
      LockSupport.unpark(writer);
    } else if (!isWakePlanned.getAndSet(true)) {
      // The tasks that send the entries are queued after this call, so go to the back once more.
      later(loop, () -> later(loop, this::wakeAsPlanned));
    }
  }

  private void wakeAsPlanned() {
    isWakePlanned.set(false);
    LockSupport.unpark(writer);
  }

  private static void later(Executor loop, Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException ended) {
      task.run();
    }
  }

  @Override
  public @Nullable Object poll(TimeDuration timeout) throws InterruptedException {
    writer = Thread.currentThread();
    Object ended = running;
    running = null;
    if (ended != null) {
      finish(ended);
    }
    Object task = take();
    if (task == null) {
      LockSupport.parkNanos(this, timeout.toLong(TimeUnit.NANOSECONDS));
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      task = take();
    }
    if (task == null) {
      listener.idle();
      return null;
    }
    running = task;
    return listener.takesOver(task) ? null : task;
  }

  private synchronized @Nullable Object take() {
    Object task = tasks.poll();
    if (task != null) {
      bytes -= bytesOf(task);
      notifyAll();
    }
    return task;
  }

  private void finish(Object task) {
    synchronized (this) {
      truncations -= RATIS.truncateTask.isInstance(task) ? 1 : 0;
      isBetweenTasks = true;
      notifyAll();
    }
    try {
      listener.ran(task);
      for (Runnable work = deferred.poll(); work != null; work = deferred.poll()) {
        work.run();
      }
    } finally {
      synchronized (this) {
        isBetweenTasks = false;
      }
    }
  }

  private static long bytesOf(Object task) {
    return Objects.requireNonNull(RATIS.taskBytes.call(task));
  }

  @Override
  public synchronized @Nullable Object peek() {
    return tasks.peek();
  }

  @Override
  public synchronized int getNumElements() {
    return tasks.size();
  }

  @Override
  public synchronized void clear() {
    truncations -= (int) tasks.stream().filter(RATIS.truncateTask::isInstance).count();
    tasks.clear();
    bytes = 0;
    notifyAll();
  }
}
