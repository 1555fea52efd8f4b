package io.rvi.isr.client;

import java.util.ArrayDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hands appends from any thread to the event loop, in order, allocating nothing.
 *
 * <p>Whoever finds the inbox empty tells the loop, and those behind him rely on it. So if the loop
 * has ended, he ends everything that is in the inbox, not only his own.
 */
final class Inbox {
  private final ExecutorService loop;
  private final Runnable drain;
  private final Consumer<PendingAppend> refuse;
  private final AtomicReference<@Nullable PendingAppend> newest = new AtomicReference<>();

  /**
   * Creates an empty inbox.
   *
   * @param drain run on it when there is something new
   * @param refuse ends an append that the loop will never see; called by any thread
   */
  Inbox(ExecutorService loop, Runnable drain, Consumer<PendingAppend> refuse) {
    this.loop = loop;
    this.drain = drain;
    this.refuse = refuse;
  }

  /** Hands an append over, or ends it. */
  void put(PendingAppend append) {
    PendingAppend before;
    do {
      before = newest.get();
      append.before = before;
    } while (!newest.compareAndSet(before, append));
    if (before == null && !tellLoop()) {
      ArrayDeque<PendingAppend> unseen = new ArrayDeque<>();
      drainTo(unseen);
      unseen.forEach(refuse);
    }
  }

  /** Whether the loop will drain the inbox; one that ends just now may forget what it accepted. */
  private boolean tellLoop() {
    try {
      loop.execute(drain);
      return !loop.isShutdown();
    } catch (RejectedExecutionException e) {
      return false;
    }
  }

  /**
   * Moves everything to a queue, oldest first. Called by the event loop.
   *
   * @return the payload bytes moved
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
      bytes += oldest.payload().length;
      oldest = next;
    }
    return bytes;
  }
}
