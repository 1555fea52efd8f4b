package io.rvi.raft.tuning;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.MoreExecutors;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ThreadFactoryBuilder;

/**
 * Runs the callbacks of one gRPC call in order: on the network thread if they cannot block, and
 * otherwise on a pool, as gRPC itself would. gRPC submits them one at a time. gRPC delivers the
 * next message only after the previous one has been handled, which bounds the queue.
 */
final class Callbacks {
  /** The pool for callbacks that may block. It has at most one thread per open call. */
  private static final Executor POOL =
      Executors.newCachedThreadPool(
          new ThreadFactoryBuilder().setDaemon(true).setNameFormat("raft-grpc-%d").build());

  private final Executor ordered = MoreExecutors.newSequentialExecutor(POOL);
  private final AtomicInteger unfinished = new AtomicInteger();
  private final Consumer<Throwable> abort;

  /**
   * Creates the callbacks of one call. {@code abort} ends the call if a callback fails on the pool.
   */
  Callbacks(Consumer<Throwable> abort) {
    this.abort = abort;
  }

  /**
   * Runs a non-blocking callback on the calling thread, or queues it if an earlier callback is
   * unfinished.
   */
  void now(Runnable callback) {
    if (unfinished.get() == 0) {
      callback.run();
    } else {
      later(callback);
    }
  }

  void later(Runnable callback) {
    unfinished.incrementAndGet();
    ordered.execute(
        () -> {
          try {
            callback.run();
          } catch (RuntimeException | Error e) {
            abort.accept(e);
          } finally {
            unfinished.decrementAndGet();
          }
        });
  }
}
