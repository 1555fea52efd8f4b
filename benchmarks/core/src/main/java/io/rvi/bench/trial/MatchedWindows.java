package io.rvi.bench.trial;

import io.rvi.bench.lab.Lab;
import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.ParityItem;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the windows of all backends, by giving them the same large replication window and client
 * in-flight limit. A delayed follower then adds little more to an append's latency than the round
 * trips that the protocol requires.
 */
public final class MatchedWindows {
  /**
   * The largest value that the replication window setting accepts. {@code IN_FLIGHT_MAX} is
   * likewise the largest in-flight limit.
   */
  private static final int REPLICATION_WINDOW = 8;

  private static final int IN_FLIGHT_MAX = 1_024;

  /**
   * The round trips that one append can take: one to wait for room in the replication window, and
   * one to replicate.
   */
  private static final int ROUND_TRIPS = 2;

  private MatchedWindows() {}

  /**
   * Returns the limit on requests in flight to use for all cells. It is high enough to keep appends
   * from queueing in the client, and never lower than any cell's existing limit.
   */
  public static int inFlight(List<Cell> cells, double ratePerSecond, double roundTripMs) {
    double needed = Math.ceil(ratePerSecond * ROUND_TRIPS * roundTripMs / 1_000);
    return cells.stream()
        .map(cell -> settings(cell).get(CommonSettings.IN_FLIGHT))
        .reduce((int) Math.min(IN_FLIGHT_MAX, needed), Math::max);
  }

  /** Whether a cell's windows can be matched. */
  public static boolean statesWindow(Cell cell) {
    return effective(cell).containsKey(ParityItem.REPLICATION_WINDOW);
  }

  /** Returns the plan's note for a cell whose windows cannot be matched. */
  public static String skipped(Cell cell) {
    return cell.backend() + " skips matched windows: it has no replication window to set";
  }

  /**
   * Whether two cells have the same effective replication and client windows, whichever keys set
   * them.
   */
  public static boolean haveSameWindows(Cell one, Cell other) {
    return Stream.of(ParityItem.REPLICATION_WINDOW, ParityItem.IN_FLIGHT)
        .allMatch(item -> Objects.equals(effective(one).get(item), effective(other).get(item)));
  }

  /** Returns the replication window and in-flight limit that {@link #of} set on a cell. */
  public static Map<String, String> settingsOf(Cell matched) {
    Settings all = settings(matched);
    return Stream.of(CommonSettings.REPLICATION_WINDOW, CommonSettings.IN_FLIGHT)
        .collect(Collectors.toMap(Setting::key, key -> all.get(key).toString()));
  }

  private static Map<ParityItem, String> effective(Cell cell) {
    return Lab.backend(cell.backend()).effective(settings(cell), cell.replicas());
  }

  /** Returns a copy of the cell with matched windows. The copy has the same name. */
  public static Cell of(Cell cell, int inFlight) {
    Map<String, String> given =
        settings(cell)
            .with(CommonSettings.REPLICATION_WINDOW, REPLICATION_WINDOW)
            .with(CommonSettings.IN_FLIGHT, inFlight)
            .given();
    // Remove backend-specific keys for the replication window, because they would contradict the
    // matched value. To find them, derive the settings for two window sizes and see which keys
    // differ.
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
