package io.rvi.bench.internal.tools.predict;

import io.rvi.api.Flush;
import io.rvi.bench.experiment.Cell;
import io.rvi.spi.CommonSettings;

/**
 * A backend with the settings that the latency model asks about.
 *
 * @param minInSync 1 for a backend without that setting
 * @param window replication messages in flight to one follower; 0 for the window with which the
 *     model's bundle measured the backend
 */
public record Design(String backend, int replicas, int minInSync, Flush flush, int window) {
  /** The design that a cell ran. */
  public static Design of(Cell cell) {
    String window = cell.settings().getOrDefault(CommonSettings.REPLICATION_WINDOW.key(), "0");
    return new Design(
        cell.backend(), cell.replicas(), cell.minInSync(), cell.flush(), Integer.parseInt(window));
  }
}
