package io.rvi.client;

import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes appends from any thread to the loop, in order and without allocating.
 *
 * <p>Only the thread that finds the inbox empty wakes the loop. Threads that add appends after it
 * rely on that wake-up. If the loop has stopped, the first thread must therefore fail every append
 * in the inbox, not only its own.
 */
final class Inbox {
  private final Loop loop;
  private final Runnable drain;
  private final Consumer<PendingAppend> refuse;
  private final AtomicReference<@Nullable PendingAppend> newest = new AtomicReference<>();

  /**
   * Creates an empty inbox.
   *
   * @param drain a task that runs on the loop when there are new appends
   * @param refuse a callback that fails an append that the loop will never see; any thread may call
   *     it
   */
  Inbox(Loop loop, Runnable drain, Consumer<PendingAppend> refuse) {
    this.loop = loop;
    this.drain = drain;
    this.refuse = refuse;
  }

  /** Passes an append to the loop, or fails it if the loop has stopped. */
  void put(PendingAppend append) {
    PendingAppend before;
    do {
      before = newest.get();
      append.before = before;
    } while (!newest.compareAndSet(before, append));
    if (before == null && !loop.execute(drain)) {
      ArrayDeque<PendingAppend> unseen = new ArrayDeque<>();
      drainTo(unseen);
      unseen.forEach(refuse);
    }
  }

  /**
   * Moves all appends to a queue, oldest first.
   *
   * @return the total payload size of the moved appends
   */
  long drainTo(ArrayDeque<PendingAppend> queue) {
    PendingAppend append = newest.getAndSet(null);
    PendingAppend oldest = null;
    while (append != null) {
      PendingAppend before = append.before;
      append.before = oldest;
      oldest = append;
      append = before;
    }
    long bytes = 0;
    while (oldest != null) {
      PendingAppend next = oldest.before;
      oldest.before = null;
      queue.add(oldest);
      bytes += oldest.payloadBytes();
      oldest = next;
    }
    return bytes;
  }
}
