package io.rvi.raft.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests in which order, and on which threads, the callbacks of a gRPC call run. */
final class CallbacksTest {
  private final CompletableFuture<Throwable> aborted = new CompletableFuture<>();
  private final Callbacks callbacks = new Callbacks(aborted::complete);

  @Test
  void shouldRunOnTheCallersThreadWhileNothingIsQueued() {
    CompletableFuture<Thread> thread = new CompletableFuture<>();

    callbacks.now(() -> thread.complete(Thread.currentThread()));

    assertThat(thread).isCompletedWithValue(Thread.currentThread());
  }

  @Test
  void shouldNeitherOvertakeNorWaitForABlockedCallback() throws Exception {
    List<String> order = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    CompletableFuture<Boolean> finished = new CompletableFuture<>();

    callbacks.later(() -> order.add("blocked until " + released.join()));
    callbacks.now(() -> finished.complete(order.add("second")));
    assertThat(order).isEmpty();
    released.complete(true);

    finished.get(1, TimeUnit.MINUTES);
    assertThat(order).containsExactly("blocked until true", "second");
  }

  @Test
  void shouldAbortTheCallWhenACallbackOnThePoolFails() throws Exception {
    IllegalStateException failure = new IllegalStateException();

    callbacks.later(
        () -> {
          throw failure;
        });

    assertThat(aborted.get(1, TimeUnit.MINUTES)).isSameAs(failure);
  }
}
