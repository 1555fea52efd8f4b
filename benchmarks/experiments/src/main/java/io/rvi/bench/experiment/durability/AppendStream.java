package io.rvi.bench.experiment.durability;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Sends appends continuously, with a bounded number in flight, until it is closed. */
final class AppendStream implements AutoCloseable {
  private static final int UNDER_WAY_MAX = 16;
  private static final long LOOK_EVERY_MS = 10;

  private final Semaphore room = new Semaphore(UNDER_WAY_MAX);
  private final Thread thread;
  private volatile boolean closed;

  /**
   * Starts the stream.
   *
   * @param append starts one append; called on the stream's own thread
   */
  AppendStream(Supplier<CompletableFuture<?>> append) {
    this.thread = new Thread(() -> run(append), "append-stream");
    thread.setDaemon(true);
    thread.start();
  }

  private void run(Supplier<CompletableFuture<?>> append) {
    try {
      while (!closed) {
        if (room.tryAcquire(LOOK_EVERY_MS, TimeUnit.MILLISECONDS)) {
          CompletableFuture<?> unused =
              append.get().whenComplete((appended, failure) -> room.release());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Blocks for the given time while the stream keeps running. */
  void goOn(long millis) throws InterruptedException {
    thread.join(millis);
  }

  /**
   * Stops the stream, and returns once no further append can start. Appends in flight are not
   * cancelled.
   */
  @Override
  public void close() {
    closed = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
