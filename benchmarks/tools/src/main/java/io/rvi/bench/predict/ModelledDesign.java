package io.rvi.bench.predict;

import io.rvi.api.Flush;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;

/**
 * A backend together with the settings that the latency model depends on.
 *
 * @param minInSync the min ISR, or 1 for a backend without that setting
 * @param window the number of replication messages in flight to one follower, or 0 to use the
 *     window that the backend had in the bundle from which the model was fitted
 */
public record ModelledDesign(String backend, int replicas, int minInSync, Flush flush, int window) {
  /** Returns the design that a benchmark cell measured. */
  public static ModelledDesign of(Cell cell) {
    String window = cell.settings().getOrDefault(CommonSettings.REPLICATION_WINDOW.key(), "0");
    return new ModelledDesign(
        cell.backend(), cell.replicas(), cell.minInSync(), cell.flush(), Integer.parseInt(window));
  }
}
