package io.rvi.bench.config.internal;

import io.rvi.bench.check.RetentionPolicy;
import io.rvi.bench.experiment.Cell;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The keys that only some backends support, and that mean the same on each of them. Setting such a
 * key without a backend prefix sets it for every selected backend that supports it.
 */
public final class SharedKeys {
  private static final List<String> KEYS =
      List.of(Cell.MIN_IN_SYNC, RetentionPolicy.BYTES_KEY, RetentionPolicy.AGE_KEY);

  private SharedKeys() {}

  /**
   * Returns one setting for each shared key that some backend has. The setting is used to look up
   * the key and to parse its value.
   */
  public static List<Setting<?>> of(Collection<LogBackend> backends) {
    return KEYS.stream()
        .<Setting<?>>flatMap(
            key -> backends.stream().flatMap(backend -> declared(backend, key).stream()).limit(1))
        .toList();
  }

  /** Whether this is a shared key without a backend prefix. */
  public static boolean contains(String key) {
    return KEYS.contains(key);
  }

  /** Returns the setting that a backend declares for a key, or empty if it declares none. */
  public static Optional<Setting<?>> declared(LogBackend backend, String key) {
    return backend.settings().stream().filter(setting -> setting.key().equals(key)).findFirst();
  }
}
