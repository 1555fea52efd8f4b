package io.rvi.bench.plan;

import io.rvi.bench.lab.Lab;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Setting;
import java.time.Duration;
import java.util.Optional;

/** The backend settings that trials depend on. */
public final class CellSettings {

  private CellSettings() {}

  /** The request deadline of the cell's client. */
  public static Duration deadline(Cell cell) {
    return get(cell, CommonSettings.REQUEST_DEADLINE);
  }

  /** The configured mean time from a crash to its detection. */
  public static Duration failureDetection(Cell cell) {
    return get(cell, CommonSettings.FAILURE_DETECTION);
  }

  /** How long the cell's client waits for more appends to fill a batch. */
  public static Duration linger(Cell cell) {
    return get(cell, CommonSettings.LINGER);
  }

  /** Reads a setting without loading the backend, which may be absent when a bundle is read. */
  public static <T> T get(Cell cell, Setting<T> setting) {
    return setting.parse(cell.settings().getOrDefault(setting.key(), setting.defaultText()));
  }

  /** How long a restarted replica waits for absent peers; zero for most backends. */
  public static Duration recoveryWait(Cell cell) {
    return duration(cell, "replica.recovery.wait.max").orElse(Duration.ZERO);
  }

  /** The value of a backend-specific setting; empty if the backend has no such key. */
  private static Optional<Duration> duration(Cell cell, String key) {
    return Lab.backends().stream()
        .filter(backend -> backend.name().equals(cell.backend()))
        .flatMap(backend -> backend.settings().stream())
        .filter(setting -> setting.key().equals(key))
        .map(setting -> (Duration) get(cell, setting))
        .findAny();
  }
}
