package io.rvi.bench.config;

import io.rvi.bench.os.Secrets;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.SettingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the setting that a user's key refers to. Letter case and separators do not matter, and the
 * backend prefix may be left out. The key of a duration may end in a unit, as Kafka's keys do. An
 * ambiguous spelling matches no setting. A key that is passed through to a backend is found only
 * with the backend prefix and in its exact spelling.
 */
public final class KeyNames {
  /** What the name of an environment variable starts with. */
  public static final String VARIABLE_PREFIX = "RVI_";

  private static final String SEPARATORS = "-_. ";
  private static final List<String> FLUSH_KEYS = List.of("flush", "durabilityFlush");
  private static final Pattern SWITCH =
      Pattern.compile("(?i)\\b(true|false|yes|no|on|off|f?sync)\\b");
  private static final List<String> UNITS = List.of("ms", "seconds", "minutes", "hours");

  private final Map<String, Setting<?>> byKey = new LinkedHashMap<>();
  private final Map<String, Match> byVariable = new HashMap<>();
  private final Map<String, List<Match>> byFullName = new HashMap<>();
  private final Map<String, List<Match>> byShortName = new HashMap<>();
  private final Map<String, Setting<?>> passThroughByPrefix = new HashMap<>();

  /**
   * A matched setting with its full key. {@code unit} is the unit suffix that the user appended to
   * the key, or wrote in place of the key's {@code .ms}. It is empty if the user wrote no such
   * suffix.
   */
  public record Match(String key, Setting<?> setting, String unit) {
    /**
     * Returns the standard spelling of a value, or throws a {@link SettingException} if it is
     * invalid.
     */
    public String normalize(String text) {
      try {
        return withUnit(text);
      } catch (SettingException e) {
        if (FLUSH_KEYS.contains(setting.key()) && SWITCH.matcher(text).find()) {
          throw new SettingException(
              key, "must be one of none, group, each; set it to " + KeyHints.FLUSH_VALUES);
        }
        if (!Secrets.isKey(key)) {
          throw e;
        }
        // Replace the original message, because it quotes the secret value.
        throw new SettingException(
            key,
            "rvi cannot use this value, and does not show a secret; remove the key or change it");
      }
    }

    private String withUnit(String text) {
      if (unit.isEmpty() || !text.strip().matches("(?!-).*[\\d.]")) {
        return setting.normalize(text);
      }
      boolean common = CommonSettings.all().contains(setting);
      if (text.strip().matches("[+0.]+") && setting.defaultText().equals("0ms") && !common) {
        // Reject 0 as ambiguous. In this backend setting, zero means "derived" or "no limit", but
        // the unit suffix suggests that the user copied the key from Kafka, where it does not.
        throw new SettingException(key, "0 is ambiguous; give a positive number or remove the key");
      }
      return setting.normalize(text.strip() + unit);
    }
  }

  /**
   * Creates a lookup for the keys of one backend, which may be written with or without the backend
   * prefix.
   */
  public static KeyNames of(LogBackend backend) {
    return new KeyNames().add(backend.name() + ".", backend.settings());
  }

  /** Adds settings whose full keys start with a prefix, which may be empty. */
  public KeyNames add(String prefix, List<Setting<?>> settings) {
    return add(prefix, settings, false);
  }

  /**
   * Like {@link #add}, but with lower priority. If a key without its prefix also matches a setting
   * that was added earlier, the earlier setting wins.
   */
  public KeyNames addYielding(String prefix, List<Setting<?>> settings) {
    return add(prefix, settings, true);
  }

  private KeyNames add(String prefix, List<Setting<?>> settings, boolean yields) {
    for (Setting<?> setting : settings) {
      if (setting.isPassThrough()) {
        passThroughByPrefix.put(prefix, setting);
        continue;
      }
      String key = prefix + setting.key();
      Match match = new Match(key, setting, "");
      byKey.put(key, setting);
      Match rival = byVariable.put(variable(key), match);
      if (rival != null) {
        throw new IllegalStateException(
            "keys " + rival.key() + " and " + key + " share the variable " + variable(key));
      }
      index(prefix, setting.key(), match, yields);
      if (setting.type().parse(setting.defaultText()) instanceof Duration) {
        String stem = setting.key().replaceFirst("\\.ms$", "") + ".";
        UNITS.stream()
            .filter(unit -> !setting.key().equals(stem + unit))
            .forEach(unit -> index(prefix, stem + unit, new Match(key, setting, unit), yields));
      }
    }
    return this;
  }

  private void index(String prefix, String name, Match match, boolean yields) {
    byFullName.computeIfAbsent(fold(prefix + name), any -> new ArrayList<>()).add(match);
    if (!yields || !byShortName.containsKey(fold(name))) {
      byShortName.computeIfAbsent(fold(name), any -> new ArrayList<>()).add(match);
    }
  }

  /** Whether a key, in any spelling, is the full key of a setting. */
  public boolean hasFullKey(String key) {
    return byFullName.containsKey(fold(key));
  }

  /** Every setting by its full key, in the order added. */
  public Map<String, Setting<?>> all() {
    return byKey;
  }

  /** Returns the setting that a key or an environment variable refers to. */
  public Optional<Match> find(String typed) {
    Match exact = byVariable.get(byKey.containsKey(typed) ? variable(typed) : typed);
    List<Match> matches = exact == null ? candidates(typed) : List.of(exact);
    if (matches.isEmpty()) {
      return passedThrough(typed);
    }
    return matches.size() == 1 ? Optional.of(matches.get(0)) : Optional.empty();
  }

  /** Whether a key matches only because its backend accepts undeclared keys. */
  public boolean passesThrough(String typed) {
    return find(typed).filter(match -> !byKey.containsKey(match.key())).isPresent();
  }

  private Optional<Match> passedThrough(String typed) {
    String key =
        typed.startsWith(VARIABLE_PREFIX)
            ? typed.substring(VARIABLE_PREFIX.length()).replace('_', '.').toLowerCase(Locale.ROOT)
            : typed;
    String prefix = key.substring(0, key.indexOf('.') + 1);
    return Optional.ofNullable(passThroughByPrefix.get(prefix))
        .flatMap(any -> any.passing(key.substring(prefix.length())))
        // Do not pass flush through to a backend, because the run sets it for each cluster.
        .filter(setting -> !setting.key().equals(CommonSettings.FLUSH.key()))
        .filter(setting -> ForeignKeys.advice(key).isEmpty())
        .map(setting -> new Match(key, setting, ""));
  }

  List<Match> candidates(String typed) {
    return byFullName.getOrDefault(fold(typed), byShortName.getOrDefault(fold(typed), List.of()));
  }

  /**
   * Explains why a key is not found, and what to write instead. The advice is {@code otherwise} if
   * no known key is similar.
   */
  public String complaint(String typed, String otherwise) {
    return KeyHints.complaint(typed, this, otherwise);
  }

  /**
   * Returns the environment variable that sets a key, such as {@code RVI_RECORD_BYTES} for {@code
   * recordBytes}.
   */
  public static String variable(String key) {
    StringBuilder name = new StringBuilder(VARIABLE_PREFIX);
    boolean withinWord = false;
    for (int i = 0; i < key.length(); i++) {
      char c = key.charAt(i);
      boolean isUpper = c >= 'A' && c <= 'Z';
      if (isUpper && withinWord) {
        name.append('_');
      }
      withinWord = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
      name.append(isUpper || withinWord ? Character.toUpperCase(c) : '_');
    }
    return name.toString();
  }

  // This and variable() avoid regular expressions, because reading a configuration calls them for
  // every key of every backend.
  static String fold(String key) {
    StringBuilder folded = new StringBuilder(key.length());
    int start = key.startsWith(VARIABLE_PREFIX) ? VARIABLE_PREFIX.length() : 0;
    for (int i = start; i < key.length(); i++) {
      if (SEPARATORS.indexOf(key.charAt(i)) < 0) {
        folded.append(key.charAt(i));
      }
    }
    return folded.toString().toLowerCase(Locale.ROOT);
  }
}
