package io.rvi.bench.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.config.internal.KeyNames;
import io.rvi.bench.config.internal.SharedKeys;
import io.rvi.bench.internal.input.Problems;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.SettingException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Converts {@code -p settings} from the syntax that {@code rvi run} accepts to the canonical form
 * that {@link ClusterParams} parses.
 */
final class SettingsParameter {
  static final String NAME = "settings";

  /** The flush classes in which a product must accept a value. Every product has one of them. */
  private static final List<Flush> FLUSHES = List.of(Flush.NONE, Flush.GROUP);

  private final Map<String, KeyNames> names = new TreeMap<>();
  private final KeyNames all = new KeyNames().add("", CommonSettings.all());
  private final KeyNames plain = new KeyNames();
  private final Collection<String> selected;
  private final Problems problems;
  private final List<String> warnings;
  private final Consumer<String> unequal;
  private final SharedKeys shared;

  /** Creates a converter. {@code unequal} is warned of each key that misses a selected backend. */
  SettingsParameter(
      Collection<String> selected,
      Problems problems,
      List<String> warnings,
      Consumer<String> unequal) {
    for (LogBackend backend : Lab.backends()) {
      names.put(backend.name(), KeyNames.of(backend));
      all.add(backend.name() + ".", backend.settings());
    }
    this.selected = selected;
    this.problems = problems;
    this.warnings = warnings;
    this.unequal = unequal;
    this.shared = new SharedKeys(Lab.backends(), selected);
    plain.add("", shared.declared());
  }

  /**
   * Appends each command-line value of {@code settings} to each configured value. For each
   * command-line value, combinations with the same effect are kept only once. For example, a min
   * ISR on the command line overrides a configured sweep of min ISR, which makes all steps of the
   * sweep equivalent.
   */
  static List<String> cross(List<String> configured, List<String> typed) {
    Map<List<Object>, String> byMeaning = new LinkedHashMap<>();
    for (String before : configured) {
      for (String after : typed) {
        String both = before + ClusterParams.SETTING_END + after;
        List<Map<String, String>> meaning =
            Lab.backends().stream()
                .map(backend -> ClusterParams.settingsOf(backend.name(), both))
                .toList();
        byMeaning.putIfAbsent(List.of(after, meaning), both);
      }
    }
    return List.copyOf(byMeaning.values());
  }

  String normalize(String text) {
    List<String> settings = new ArrayList<>();
    List<String> items = List.of(text.split(ClusterParams.SETTING_END, -1));
    List<String> keys =
        items.stream().map(one -> one.split("=", 2)[0].strip().replace(':', '.')).toList();
    for (String item : items) {
      String[] parts = item.split("=", 2);
      try {
        if (parts.length == 2) {
          settings.addAll(normalize(parts[0].strip(), parts[1].strip(), keys));
        } else if (!item.isBlank()) {
          throw new SettingException(
              item,
              "write key=value; to compare values, repeat the key, as in linger=0ms,linger=5ms;"
                  + " put a value with commas in a -c file");
        }
      } catch (SettingException e) {
        problems.add("-p settings: " + parts[0] + ": " + e.complaint());
      }
    }
    return String.join(ClusterParams.SETTING_END, settings);
  }

  private static String entry(String backend, KeyNames.Match match, String text) {
    String key = match.setting().key();
    return key + "=" + SharedKeys.withUnits(Lab.backend(backend), key, match.normalize(text));
  }

  /**
   * Adds the backends that get a key without a prefix only because their product has it, unless one
   * of the other {@code keys} sets it with their prefix.
   */
  private void share(String key, String text, List<String> keys, Map<String, String> byBackend) {
    Optional<KeyNames.Match> found = plain.find(key);
    if (found.isEmpty() && byBackend.isEmpty()) {
      found = shared.ofProducts(key).map(setting -> new KeyNames.Match(key, setting, ""));
    }
    if (found.isPresent()) {
      String name = found.get().key();
      KeyNames spellings = new KeyNames().add("", List.of(found.get().setting()));
      List<String> settled =
          selected.stream()
              .filter(
                  backend ->
                      keys.stream()
                          .filter(own -> !own.equals(key) && own.startsWith(backend + "."))
                          .anyMatch(
                              own ->
                                  spellings.find(own.substring(backend.length() + 1)).isPresent()))
              .toList();
      SharedKeys.Reach reach =
          shared.reach(name, found.get().normalize(text), settled, FLUSHES, any -> Map.of());
      reach.texts().forEach((backend, value) -> byBackend.putIfAbsent(backend, name + "=" + value));
      reach.warning().ifPresent(unequal);
    }
  }

  private List<String> normalize(String typed, String text, List<String> keys) {
    String key = typed.replace(':', '.');
    Map<String, String> byBackend = new TreeMap<>();
    names.forEach(
        (backend, own) ->
            own.find(key).ifPresent(match -> byBackend.put(backend, entry(backend, match, text))));
    if (key.equals(typed)) {
      share(key, text, keys, byBackend);
    }
    if (byBackend.isEmpty()) {
      throw new SettingException(key, all.complaint(key, "\"rvi config\" lists the keys"));
    }
    byBackend.keySet().retainAll(selected);
    List<String> distinct = byBackend.values().stream().distinct().toList();
    if (distinct.isEmpty()) {
      warnings.add("-p settings: " + typed + ": not used, because that backend is not selected");
    } else if (distinct.get(0).startsWith("flush=")) {
      warnings.add("-p settings: " + typed + ": not used; set it with -p flush");
    }
    // A key that is passed through to a backend is not one of that backend's declared settings.
    // Such a key is recognized only if it keeps the backend prefix.
    boolean isListed =
        byBackend.keySet().stream()
            .map(names::get)
            .allMatch(own -> own != null && own.find(key).isPresent() && !own.passesThrough(key));
    return distinct.size() == 1
            && byBackend.keySet().containsAll(selected)
            && key.equals(typed)
            && isListed
        ? distinct
        : byBackend.entrySet().stream().map(own -> own.getKey() + ":" + own.getValue()).toList();
  }
}
