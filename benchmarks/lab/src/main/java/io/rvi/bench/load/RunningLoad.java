package io.rvi.bench.load;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Runs an open loop on its own thread, so that the caller can inject faults meanwhile. */
public final class RunningLoad implements AutoCloseable {
  /** How long to wait for a stopped sender's thread to end. */
  private static final long END_MAX_MS = 5_000;

  private final OpenLoop loop;
  private final Thread thread;
  private final CompletableFuture<LoadResult> result = new CompletableFuture<>();

  private RunningLoad(OpenLoop loop) {
    this.loop = loop;
    this.thread = new Thread(this::run, "load-sender");
    thread.setDaemon(true);
  }

  /** Starts a load and returns when it has begun. */
  public static RunningLoad start(OpenLoopPlan plan, Operation operation)
      throws InterruptedException {
    return start(plan, operation, LoadClock.system());
  }

  /** Starts a load on the given clock and returns when it has begun. */
  public static RunningLoad start(OpenLoopPlan plan, Operation operation, LoadClock clock)
      throws InterruptedException {
    RunningLoad running = new RunningLoad(new OpenLoop(plan, operation, clock));
    running.thread.start();
    running.loop.awaitBegin();
    return running;
  }

  private void run() {
    try {
      result.complete(loop.run());
    } catch (InterruptedException e) {
      result.completeExceptionally(new IllegalStateException("the load was interrupted", e));
    } catch (RuntimeException | Error e) {
      result.completeExceptionally(e);
    }
  }

  /** The running loop, which reports its elapsed time and its operations so far. */
  public OpenLoop loop() {
    return loop;
  }

  /** Waits for the end of the load. */
  public LoadResult await() throws InterruptedException {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the load ended with a fault of the harness", e.getCause());
    }
  }

  /** Stops sending and waits for the last operations. */
  public LoadResult stop() throws InterruptedException {
    loop.stop();
    return await();
  }

  /**
   * Interrupts the sender thread. Operations in flight are not canceled, so the log's client has to
   * finish them.
   */
  @Override
  public void close() {
    loop.stop();
    thread.interrupt();
    try {
      thread.join(END_MAX_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
