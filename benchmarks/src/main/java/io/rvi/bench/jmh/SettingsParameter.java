package io.rvi.bench.jmh;

import io.rvi.bench.config.internal.KeyNames;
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
import java.util.TreeMap;

/**
 * Converts {@code -p settings} from the syntax that {@code rvi run} accepts to the canonical form
 * that {@link ClusterParams} parses.
 */
final class SettingsParameter {
  static final String NAME = "settings";

  private final Map<String, KeyNames> names = new TreeMap<>();
  private final KeyNames all = new KeyNames().add("", CommonSettings.all());
  private final Collection<String> selected;
  private final Problems problems;
  private final List<String> warnings;

  SettingsParameter(Collection<String> selected, Problems problems, List<String> warnings) {
    for (LogBackend backend : Lab.backends()) {
      names.put(backend.name(), KeyNames.of(backend));
      all.add(backend.name() + ".", backend.settings());
    }
    this.selected = selected;
    this.problems = problems;
    this.warnings = warnings;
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
    for (String item : text.split(ClusterParams.SETTING_END, -1)) {
      String[] parts = item.split("=", 2);
      try {
        if (parts.length == 2) {
          settings.addAll(normalize(parts[0].strip(), parts[1].strip()));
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

  private List<String> normalize(String typed, String text) {
    String key = typed.replace(':', '.');
    Map<String, String> byBackend = new TreeMap<>();
    names.forEach(
        (backend, own) ->
            own.find(key)
                .map(match -> match.setting().key() + "=" + match.normalize(text))
                .ifPresent(setting -> byBackend.put(backend, setting)));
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
    boolean isListed = names.values().stream().noneMatch(own -> own.passesThrough(key));
    return distinct.size() == 1
            && byBackend.keySet().containsAll(selected)
            && key.equals(typed)
            && isListed
        ? distinct
        : byBackend.entrySet().stream().map(own -> own.getKey() + ":" + own.getValue()).toList();
  }
}
