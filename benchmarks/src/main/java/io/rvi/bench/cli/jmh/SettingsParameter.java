package io.rvi.bench.cli.jmh;

import io.rvi.api.Flush;
import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.SharedKeys;
import io.rvi.bench.config.SharedKeys.Offer;
import io.rvi.bench.config.SharedKeys.Reach;
import io.rvi.bench.jmh.ClusterParams;
import io.rvi.bench.lab.Lab;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.LogBackend;
import io.rvi.spi.SettingException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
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
  private final String configured;
  private final Problems problems;
  private final List<String> warnings;
  private final Consumer<String> unequal;
  private final SharedKeys shared;

  /**
   * One {@code key=value} of the parameter.
   *
   * @param byBackend the entry that each backend gets
   * @param offer present if the key has no prefix and may reach further backends
   */
  private record Item(
      String typed, String key, Map<String, String> byBackend, Optional<Offer> offer) {}

  /**
   * Creates a converter.
   *
   * @param configured the settings of the configuration, to which the converted ones are appended
   * @param unequal is warned of each key that misses a selected backend
   */
  SettingsParameter(
      Collection<String> selected,
      String configured,
      Problems problems,
      List<String> warnings,
      Consumer<String> unequal) {
    for (LogBackend backend : Lab.backends()) {
      names.put(backend.name(), KeyNames.of(backend));
      all.add(backend.name() + ".", backend.settings());
    }
    this.selected = selected;
    this.configured = configured;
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
    List<Item> items = new ArrayList<>();
    List<String> entries = List.of(text.split(ClusterParams.SETTING_END, -1));
    List<String> keys = entries.stream().map(one -> key(one.split("=", 2)[0].strip())).toList();
    for (String entry : entries) {
      String[] parts = entry.split("=", 2);
      try {
        if (parts.length == 2) {
          items.add(read(parts[0].strip(), parts[1].strip(), keys));
        } else if (!entry.isBlank()) {
          throw new SettingException(
              entry,
              "write key=value; to compare values, repeat the key, as in linger=0ms,linger=5ms;"
                  + " put a value with commas in a -c file");
        }
      } catch (SettingException e) {
        problems.add("-p settings: " + parts[0] + ": " + e.complaint());
      }
    }
    share(items);
    return String.join(
        ClusterParams.SETTING_END, items.stream().flatMap(item -> write(item).stream()).toList());
  }

  private String key(String typed) {
    String key = typed.replace(':', '.');
    boolean isDeclared =
        plain.find(key).isPresent()
            || names.values().stream()
                .anyMatch(own -> own.find(key).isPresent() && !own.passesThrough(key));
    return isDeclared ? key : shared.spelling(key);
  }

  private static String entry(String backend, KeyNames.Match match, String text) {
    String key = match.setting().key();
    return key + "=" + SharedKeys.withUnits(Lab.backend(backend), key, match.normalize(text));
  }

  private Item read(String typed, String text, List<String> keys) {
    String key = key(typed);
    Map<String, String> byBackend = new TreeMap<>();
    names.forEach(
        (backend, own) ->
            own.find(key).ifPresent(match -> byBackend.put(backend, entry(backend, match, text))));
    Optional<KeyNames.Match> found = Optional.empty();
    if (!typed.contains(":")) {
      found = plain.find(key);
      if (found.isEmpty() && byBackend.isEmpty()) {
        found = shared.ofProducts(key).map(setting -> new KeyNames.Match(key, setting, ""));
      }
    }
    if (byBackend.isEmpty() && found.isEmpty()) {
      throw new SettingException(key, all.complaint(key, "\"rvi config\" lists the keys"));
    }
    return new Item(
        typed,
        key,
        byBackend,
        found.map(one -> new Offer(one.key(), one.normalize(text), settled(key, one, keys))));
  }

  /** Returns the backends for which one of the other {@code keys} sets a key with their prefix. */
  private List<String> settled(String key, KeyNames.Match match, List<String> keys) {
    KeyNames spellings = new KeyNames().add("", List.of(match.setting()));
    return selected.stream()
        .filter(
            backend ->
                keys.stream()
                    .filter(own -> !own.equals(key) && own.startsWith(backend + "."))
                    .anyMatch(
                        own -> spellings.find(own.substring(backend.length() + 1)).isPresent()))
        .toList();
  }

  /** Adds the backends that get a key without a prefix only because their product has it. */
  private void share(List<Item> items) {
    // Of several values for one key, the last one counts.
    Map<String, Offer> offers = new LinkedHashMap<>();
    items.forEach(item -> item.offer().ifPresent(offer -> offers.put(offer.key(), offer)));
    Map<String, Reach> reaches =
        shared.reach(offers.values(), FLUSHES, backend -> ownSettings(backend, items));
    for (Item item : items) {
      item.offer().ifPresent(offer -> add(item, offer.key(), reaches));
    }
  }

  private void add(Item item, String key, Map<String, Reach> reaches) {
    Reach reach = Objects.requireNonNull(reaches.get(key));
    reach.texts().forEach((to, value) -> item.byBackend().putIfAbsent(to, key + "=" + value));
    reach.warning().ifPresent(unequal);
  }

  private Map<String, String> ownSettings(String backend, List<Item> items) {
    StringJoiner settings = new StringJoiner(ClusterParams.SETTING_END).add(configured);
    items.forEach(item -> settings.add(item.byBackend().getOrDefault(backend, "")));
    return ClusterParams.settingsOf(backend, settings.toString());
  }

  private List<String> write(Item item) {
    String typed = item.typed();
    String key = item.key();
    Map<String, String> byBackend = new TreeMap<>(item.byBackend());
    byBackend.keySet().retainAll(selected);
    List<String> distinct = byBackend.values().stream().distinct().toList();
    if (item.byBackend().isEmpty()) {
      // Each backend whose product has the key has a value of its own.
      warnings.add("-p settings: " + typed + ": not used, because the key with a prefix wins");
    } else if (distinct.isEmpty()) {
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
