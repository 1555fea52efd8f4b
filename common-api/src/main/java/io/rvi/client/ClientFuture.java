package io.rvi.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that the client's loop completes. Neither it nor a stage that depends on it lets the
 * loop wait, because such a wait would stop the whole client, including its deadlines.
 */
abstract class ClientFuture<T> extends CompletableFuture<T> {
  private final Loop loop;

  ClientFuture(Loop loop) {
    this.loop = loop;
  }

  static <T> CompletableFuture<T> on(Loop loop) {
    return new ClientFuture<>(loop) {};
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return on(loop);
  }

  @Override
  public T join() {
    requireNoWaitOnLoop();
    return super.join();
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    requireNoWaitOnLoop();
    return super.get();
  }

  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    requireNoWaitOnLoop();
    return super.get(timeout, unit);
  }

  private void requireNoWaitOnLoop() {
    if (!isDone() && loop.isCurrent()) {
      throw new IllegalStateException(
          "a callback must not wait for its own client, whose only thread it runs on; chain the"
              + " operations with thenCompose, or wait on another thread");
    }
  }
}
