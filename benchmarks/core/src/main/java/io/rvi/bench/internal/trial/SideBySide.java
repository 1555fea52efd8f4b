package io.rvi.bench.internal.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Works on several clusters at the same time, which saves the time that they spend waiting. */
public final class SideBySide {
  /** Two cores can run this many lightly loaded clusters in one JVM. */
  public static final int CLUSTERS_MAX = 8;

  private SideBySide() {}

  /** Returns the results in order. Each task must turn its cluster's failures into a result. */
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
      // After an interrupt, the tasks still close their clusters and files.
      var unused = threads.awaitTermination(1, TimeUnit.MINUTES);
    }
  }
}
