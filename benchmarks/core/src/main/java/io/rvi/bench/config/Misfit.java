package io.rvi.bench.config;

import io.rvi.bench.plan.Cell;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import io.rvi.spi.Settings;
import java.util.Optional;

/**
 * The reason why valid settings could commit no record at one replica count or record size. Runs
 * and JMH benchmarks both skip such a cell, and fail only if no other cell remains.
 *
 * @param work the value of the sweep that does not fit, such as {@code replicas=1}
 * @param key the key to change
 */
public record Misfit(String work, String key, String complaint) {
  /** Returns why a cluster could commit no record of this size, or empty if it could. */
  public static Optional<Misfit> of(
      LogBackend backend, Settings settings, int replicas, int recordBytes) {
    try {
      checkRecordSize(backend, settings, recordBytes);
    } catch (SettingException e) {
      return Optional.of(new Misfit("recordBytes=" + recordBytes, e.key(), e.complaint()));
    }
    int least = minInSync(backend, settings);
    if (least <= replicas) {
      return Optional.empty();
    }
    String complaint =
        least
            + " exceeds replicas "
            + replicas
            + ", so no append could be acknowledged; lower it or raise replicas";
    return Optional.of(new Misfit("replicas=" + replicas, Cell.MIN_IN_SYNC, complaint));
  }

  /** The fewest replicas with which a backend can acknowledge an append. */
  public static int minInSync(LogBackend backend, Settings settings) {
    for (Setting<?> setting : backend.settings()) {
      if (setting.key().equals(Cell.MIN_IN_SYNC) && settings.get(setting) instanceof Number least) {
        return least.intValue();
      }
    }
    return 1;
  }

  /** The key and the complaint, as one phrase. */
  public String reason() {
    return key + ": " + complaint;
  }

  private static void checkRecordSize(LogBackend backend, Settings settings, int recordBytes) {
    int bytesMax = settings.get(CommonSettings.RECORD_BYTES_MAX);
    if (recordBytes > bytesMax) {
      throw new SettingException(
          "recordBytes",
          recordBytes
              + " bytes exceed record.bytes.max, "
              + bytesMax
              + " bytes; raise record.bytes.max or lower recordBytes");
    }
    int pendingMax = settings.get(CommonSettings.PENDING_BYTES);
    if (recordBytes > pendingMax) {
      throw new SettingException(
          CommonSettings.PENDING_BYTES.key(),
          "no record fits in " + pendingMax + " bytes; raise it or lower recordBytes");
    }
    backend.checkRecordSize(settings, recordBytes);
  }
}
