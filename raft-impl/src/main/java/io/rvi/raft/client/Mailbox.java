package io.rvi.raft.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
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

  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

  /** The number of queued tasks, including the running one. */
  private final AtomicInteger waiting = new AtomicInteger();

  private final Runnable whenIdle;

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
    execute(task, Runnable::run);
  }

  /**
   * Submits a task, and lets {@code runner} run the tasks if the mailbox is idle. The runner must
   * not drop that work.
   */
  void execute(Runnable task, Executor runner) {
    tasks.add(task);
    if (waiting.getAndIncrement() == 0) {
      runner.execute(this::drain);
    }
  }

  private void drain() {
    do {
      run(tasks.remove());
      if (waiting.get() == 1) {
        run(whenIdle);
      }
    } while (waiting.decrementAndGet() > 0);
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) { // An uncaught failure would block all later tasks.
      LOG.error("a task of the client failed; report this", e);
    }
  }
}
