package io.rvi.bench.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Runs tasks on several clusters concurrently, so that their waiting times overlap. */
public final class SideBySide {
  /** Two cores can run this many lightly loaded clusters in one JVM. */
  public static final int CLUSTERS_MAX = 8;

  private SideBySide() {}

  /**
   * Runs the tasks concurrently and returns their results in task order. Each task must catch its
   * cluster's failures and return them as a result.
   */
  public static <T> List<T> run(List<Callable<T>> tasks) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(CLUSTERS_MAX);
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> task : threads.invokeAll(tasks)) {
        results.add(task.get());
      }
      return results;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      threads.shutdownNow();
      // Wait even after an interrupt, because the tasks still have to close their clusters and
      // files.
      var unused = threads.awaitTermination(1, TimeUnit.MINUTES);
    }
  }
}
