package io.rvi.spi;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Resolved settings: an immutable map from key to text, in which every value has been validated. A
 * key that was not set has its default.
 */
public final class Settings {
  private final Map<String, String> given;

  private Settings(Map<String, String> given) {
    this.given = Map.copyOf(given);
  }

  /** Returns settings in which every key has its default. */
  public static Settings defaults() {
    return new Settings(Map.of());
  }

  /**
   * Validates the given values.
   *
   * @param known the settings that may be set
   * @param given the values as text, by key
   * @throws SettingException if a value is invalid or a key is unknown. For an unknown key, the
   *     message suggests the closest known key.
   */
  public static Settings resolve(List<Setting<?>> known, Map<String, String> given) {
    Map<String, Setting<?>> byKey = new LinkedHashMap<>();
    for (Setting<?> setting : known) {
      if (setting.isPassThrough()) {
        for (String key : given.keySet()) {
          setting.passing(key).ifPresent(passed -> byKey.putIfAbsent(key, passed));
        }
      } else {
        byKey.put(setting.key(), setting);
      }
    }
    for (Map.Entry<String, String> entry : new TreeMap<>(given).entrySet()) {
      Setting<?> setting = byKey.get(entry.getKey());
      if (setting == null) {
        String key = entry.getKey();
        throw new SettingException(
            key, removal(key).orElseGet(() -> "no such key" + suggestion(key, byKey.keySet())));
      }
      setting.parse(entry.getValue());
    }
    return new Settings(given);
  }

  /** The value of a setting, or its default if it was not set. */
  public <T> T get(Setting<T> setting) {
    return setting.parse(given.getOrDefault(setting.key(), setting.defaultText()));
  }

  /** Whether the key was set explicitly, rather than left at its default. */
  public boolean isSet(Setting<?> setting) {
    return given.containsKey(setting.key());
  }

  /** The explicitly set values as text, sorted by key. */
  public Map<String, String> given() {
    return new TreeMap<>(given);
  }

  /** Returns a copy of these settings with the given value set. */
  public <T> Settings with(Setting<T> setting, T value) {
    Map<String, String> copy = new TreeMap<>(given);
    copy.put(setting.key(), setting.type().writer().apply(Objects.requireNonNull(value)));
    setting.parse(copy.getOrDefault(setting.key(), ""));
    return new Settings(copy);
  }

  /** Returns what to do instead if a key, in any spelling, has been removed from a backend. */
  public static Optional<String> removal(String key) {
    return RemovedKeys.remedy(key);
  }

  /**
   * Suggests the closest valid name for a mistyped one, as a suffix for an error message.
   *
   * @return for example {@code "; did you mean flush?"}; if no name is close, {@code "; known: "}
   *     followed by all valid names
   */
  public static String suggestion(String wrong, Iterable<String> names) {
    List<String> candidates = new ArrayList<>();
    names.forEach(candidates::add);
    return candidates.stream()
        // Skip a name if the mistyped text is much longer. The two cannot be close, and their edit
        // distance is slow to compute.
        .filter(name -> wrong.length() <= 2 * name.length() + 2)
        .min(Comparator.comparingInt(name -> editDistance(wrong, name)))
        .filter(name -> editDistance(wrong, name) <= Math.max(2, wrong.length() / 3))
        .map(name -> "; did you mean " + name + "?")
        .orElse("; known: " + String.join(", ", candidates));
  }

  private static int editDistance(String a, String b) {
    int[] previous = new int[b.length() + 1];
    for (int j = 0; j <= b.length(); j++) {
      previous[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int[] row = new int[b.length() + 1];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int substituted = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(substituted, 1 + Math.min(previous[j], row[j - 1]));
      }
      previous = row;
    }
    return previous[b.length()];
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Settings settings && given.equals(settings.given);
  }

  @Override
  public int hashCode() {
    return given.hashCode();
  }

  @Override
  public String toString() {
    return given().toString();
  }
}
