package io.rvi.bench.lab;

import io.rvi.bench.os.LabException;
import io.rvi.spi.StartException;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Starts several servers at once. */
final class ParallelStart {
  private ParallelStart() {}

  /**
   * Starts all servers, and returns when each is ready.
   *
   * @param slots the servers' slots, which must be empty
   * @throws StartException the first failure; the other starts are abandoned, and the caller must
   *     discard any server that is running
   */
  public static void all(List<ServerSlot> slots) throws StartException {
    concurrently(slots, ServerSlot::start);
  }

  /** Runs an action on all servers concurrently, and handles failures as {@link #all} does. */
  public static <T> void concurrently(List<T> servers, Action<T> action) throws StartException {
    ExecutorService threads = Executors.newFixedThreadPool(Math.max(1, servers.size()));
    try {
      CompletionService<Void> starts = new ExecutorCompletionService<>(threads);
      for (T server : servers) {
        starts.submit(
            () -> {
              action.run(server);
              return null;
            });
      }
      for (int i = 0; i < servers.size(); i++) {
        starts.take().get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StartException failure) {
        throw failure;
      }
      throw new LabException("a start failed: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LabException("interrupted while servers started", e);
    } finally {
      threads.shutdownNow();
    }
  }

  /** An action on one server. */
  public interface Action<T> {
    void run(T server) throws StartException;
  }
}
