package io.rvi.raft.client;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.Uninterruptibles;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A serial executor with no thread of its own. A thread that submits a task to an idle mailbox runs
 * tasks in arrival order until the queue is empty. Tasks never overlap or nest, so the state that
 * they share needs no lock.
 *
 * <p>The mailbox also runs an <em>idle task</em> whenever its queue becomes empty. The idle task
 * can do shared work once for many tasks, such as sending the records that they queued.
 */
final class Mailbox implements Executor {
  private static final Logger LOG = LoggerFactory.getLogger(Mailbox.class);
  private static final Duration WAIT_MAX = Duration.ofSeconds(5);

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /** The number of queued tasks, including the running one. */
  private final AtomicInteger waiting = new AtomicInteger();

  private final Runnable whenIdle;

  /** The thread that is running a task or the idle task, if any. */
  private volatile @Nullable Thread running;

  /** Creates a mailbox with no idle task. */
  Mailbox() {
    this(() -> {});
  }

  /** Creates a mailbox that runs {@code whenIdle} each time its queue drains. */
  Mailbox(Runnable whenIdle) {
    this.whenIdle = whenIdle;
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
    if (waiting.getAndIncrement() > 0) {
      return;
    }
    do {
      running = Thread.currentThread();
      run(tasks.remove());
      if (waiting.get() == 1) {
        run(whenIdle);
      }
      running = null;
    } while (waiting.decrementAndGet() > 0);
  }

  /**
   * Submits a task and waits until it has run, unless the caller is itself a task. The wait is
   * bounded, because an earlier task may run a user's callback that waits for the caller.
   */
  void executeAndWait(Runnable task) {
    CountDownLatch done = new CountDownLatch(1);
    execute(task);
    execute(done::countDown);
    if (!Thread.currentThread().equals(running)) {
      var unused = Uninterruptibles.awaitUninterruptibly(done, WAIT_MAX);
    }
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) { // An uncaught failure would block all later tasks.
      LOG.error("a task of the client failed; report this", e);
    }
  }
}
