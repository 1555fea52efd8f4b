package io.rvi.bench.experiment;

import io.rvi.bench.lab.ClusterSpec;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** The cluster that a cell runs on. */
public final class CellCluster {
  private CellCluster() {}

  /** The cluster to start for a cell, everything but its settings at the lab's default. */
  public static ClusterSpec spec(Cell cell) {
    Map<String, String> settings = new TreeMap<>(cell.settings());
    settings.put(
        CommonSettings.FLUSH.key(), CommonSettings.FLUSH.type().writer().apply(cell.flush()));
    return ClusterSpec.of(cell.backend(), cell.replicas(), cell.topology()).withSettings(settings);
  }

  /** Within which an operation of a cell's client ends. */
  public static Duration deadline(Cell cell) {
    return common(cell, CommonSettings.REQUEST_DEADLINE);
  }

  /** The mean time from a crash to its detection that a cell's backend is set to. */
  public static Duration failureDetection(Cell cell) {
    return common(cell, CommonSettings.FAILURE_DETECTION);
  }

  /** How long a cell's client waits for company for an append. */
  public static Duration linger(Cell cell) {
    return common(cell, CommonSettings.LINGER);
  }

  /** The settings of a cell, with the defaults of its backend. */
  static Settings settings(Cell cell) {
    return Settings.resolve(Lab.backend(cell.backend()).settings(), cell.settings());
  }

  /** Does not load the backend, which may be absent when a bundle is read. */
  private static <T> T common(Cell cell, Setting<T> setting) {
    return setting.parse(cell.settings().getOrDefault(setting.key(), setting.defaultText()));
  }
}
