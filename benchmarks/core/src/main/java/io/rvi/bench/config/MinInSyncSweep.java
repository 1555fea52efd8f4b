package io.rvi.bench.config;

import io.rvi.bench.plan.Cell;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.util.List;

/**
 * Lets a configuration list several values of {@code min.insync.replicas}, although a backend
 * accepts only one. Each cell of the run uses one of the values.
 */
public final class MinInSyncSweep {
  private MinInSyncSweep() {}

  /**
   * Returns a backend's setting in the form that a configuration accepts. The min ISR setting
   * becomes a list, and all other settings are unchanged.
   */
  public static Setting<?> accepted(Setting<?> setting) {
    return setting.key().equals(Cell.MIN_IN_SYNC) ? listOf(setting) : setting;
  }

  private static <T> Setting<List<T>> listOf(Setting<T> single) {
    return new Setting<>(
        single.key(),
        KeyChecks.listOf(single.type()),
        single.defaultText(),
        single.meaning(),
        values ->
            values.stream()
                .map(single.check())
                .filter(complaint -> !complaint.isEmpty())
                .findFirst()
                .orElseGet(() -> KeyChecks.validateList(values)));
  }

  /** Parses a list of min ISR values, and sorts them in ascending order. */
  public static List<Integer> values(String text) {
    return KeyChecks.listOf(SettingType.INT).parse(text).stream().sorted().toList();
  }
}
