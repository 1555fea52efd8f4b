package io.rvi.bench.config;

import io.rvi.api.Flush;
import java.util.ArrayList;
import java.util.List;

/**
 * The dimensions whose combinations make up the cells of a run.
 *
 * @param backends distinct backend names
 * @param replicas distinct replica counts, ascending
 * @param flushes distinct flush classes; the first one runs at every replica count
 * @param furtherFlushReplicas the replica counts at which the other flush classes run too
 */
public record Grid(
    List<String> backends,
    List<Integer> replicas,
    List<Flush> flushes,
    List<Integer> furtherFlushReplicas) {
  public Grid {
    backends = List.copyOf(backends);
    replicas = List.copyOf(replicas);
    flushes = List.copyOf(flushes);
    furtherFlushReplicas = List.copyOf(furtherFlushReplicas);
  }

  /**
   * One point of the grid.
   *
   * @param backend the backend's name
   * @param replicas the number of replicas, which is also the number of nodes
   * @param flush the flush class
   */
  public record Point(String backend, int replicas, Flush flush) {}

  /** The flush class that runs at every replica count. */
  public Flush mainFlush() {
    return flushes.get(0);
  }

  /** Every point to run, in a fixed order. The caller shuffles them with the run's seed. */
  public List<Point> points() {
    List<Point> points = new ArrayList<>();
    for (Flush flush : flushes) {
      for (int count : flush == mainFlush() ? replicas : furtherFlushReplicas) {
        backends.forEach(backend -> points.add(new Point(backend, count, flush)));
      }
    }
    return List.copyOf(points);
  }
}
