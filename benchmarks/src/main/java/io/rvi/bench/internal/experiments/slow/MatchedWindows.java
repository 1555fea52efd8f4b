package io.rvi.bench.internal.experiments.slow;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.SlowLevel;
import io.rvi.bench.experiment.SlowPlan;
import io.rvi.bench.experiment.internal.cell.SlowLevels;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Gives all backends the same wide replication and client windows, so that a delayed follower costs
 * an append little more than the round trips that its protocol requires.
 */
final class MatchedWindows {
  /** The largest values that the two keys accept. */
  private static final int REPLICATION_WINDOW = 8;

  private static final int IN_FLIGHT_MAX = 1_024;

  /** An append can wait one round trip for room in the replication window, then take another. */
  private static final int ROUND_TRIPS = 2;

  private MatchedWindows() {}

  /** The levels to repeat with matched windows. */
  static List<SlowLevel> levels(SlowPlan plan, Cell cell) {
    return plan.levels().stream()
        .filter(level -> level.kind() == SlowLevel.Kind.DELAY && SlowLevels.appliesTo(level, cell))
        .toList();
  }

  /** The plan's cells with matched windows, without the backends that state no window. */
  static List<Cell> cells(SlowPlan plan) {
    int inFlight = inFlight(plan);
    return plan.cells().stream()
        .filter(cell -> !levels(plan, cell).isEmpty() && statesWindow(cell))
        .map(cell -> matched(cell, inFlight))
        .toList();
  }

  /** Enough requests that no append queues in the client, and no fewer than any backend has. */
  private static int inFlight(SlowPlan plan) {
    long roundTripMs =
        plan.levels().stream().mapToLong(SlowLevels::addedRoundTripMs).max().orElse(0);
    double needed = Math.ceil(plan.ratePerSecond() * ROUND_TRIPS * roundTripMs / 1_000);
    return plan.cells().stream()
        .map(cell -> settings(cell).get(CommonSettings.IN_FLIGHT))
        .reduce((int) Math.min(IN_FLIGHT_MAX, needed), Math::max);
  }

  static boolean statesWindow(Cell cell) {
    return Lab.backend(cell.backend())
        .effective(settings(cell), cell.replicas())
        .containsKey(ParityItem.REPLICATION_WINDOW);
  }

  private static Cell matched(Cell cell, int inFlight) {
    Map<String, String> given =
        settings(cell)
            .with(CommonSettings.REPLICATION_WINDOW, REPLICATION_WINDOW)
            .with(CommonSettings.IN_FLIGHT, inFlight)
            .given();
    // The backend's own keys for the window would contradict it. They are those derived from it.
    Map<String, String> narrow = derived(cell, 1);
    Map<String, String> wide = derived(cell, REPLICATION_WINDOW);
    given.keySet().removeIf(key -> !Objects.equals(narrow.get(key), wide.get(key)));
    return new Cell(
        cell.backend(),
        cell.replicas(),
        cell.flush(),
        cell.recordBytes(),
        cell.topology(),
        given,
        cell.crashes());
  }

  private static Map<String, String> derived(Cell cell, int window) {
    Settings settings = Settings.defaults().with(CommonSettings.REPLICATION_WINDOW, window);
    return Lab.backend(cell.backend()).derivedSettings(settings, cell.replicas());
  }

  private static Settings settings(Cell cell) {
    LogBackend backend = Lab.backend(cell.backend());
    return Settings.resolve(backend.settings(), cell.settings());
  }
}
