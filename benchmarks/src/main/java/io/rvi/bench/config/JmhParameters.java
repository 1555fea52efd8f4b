package io.rvi.bench.config;

import io.rvi.spi.LogBackend;
import io.rvi.spi.Setting;
import io.rvi.spi.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Translates the configuration keys that describe a cluster into JMH parameters. A key that the
 * user did not set leaves the benchmark's default alone, and an explicit {@code -p} wins.
 */
public final class JmhParameters {
  private final KnownKeys known;
  private final ConfigLayers layers;
  private final Function<String, Collection<String>> explicit;
  private final Map<String, List<String>> values = new TreeMap<>();
  private final Set<String> used = new HashSet<>();

  /**
   * Reads and checks a configuration.
   *
   * @param explicit the values given with {@code -p} for a parameter; empty if there are none
   * @throws ConfigException naming the key and its origin
   */
  public JmhParameters(
      Collection<LogBackend> backends,
      ConfigSources sources,
      Function<String, Collection<String>> explicit) {
    this.layers = new ConfigLayers(backends, sources);
    this.known = layers.known();
    used.add(RunKeys.BACKEND_PATH.key());
    this.explicit = explicit;
    map("backend", RunKeys.BACKEND, names -> names);
    map("replicas", RunKeys.REPLICAS, JmhParameters::texts);
    map("flush", RunKeys.FLUSH, JmhParameters::texts);
    map("recordBytes", RunKeys.RECORD_BYTES, bytes -> texts(List.of(bytes)));
    map("topology", RunKeys.TOPOLOGY, topology -> texts(List.of(topology)));
    map("dataDir", RunKeys.WORK, List::of);
    mapSettings();
  }

  /** The values to run with, by parameter; they already include explicit settings. */
  public Map<String, List<String>> values() {
    return Map.copyOf(values);
  }

  /** One warning for each key that the user set and that does not take full effect. */
  public List<String> warnings() {
    return layers.assignments(List.copyOf(known.backends())).stream()
        .filter(given -> given.origin().isUsers() && !used.contains(given.key()))
        .map(given -> ConfigLayers.at(given.key(), given.origin()) + whyUnused(given.key()))
        .toList();
  }

  private String whyUnused(String key) {
    if (key.equals(RunKeys.PRESET.key())) {
      return "JMH uses only the preset's backend settings";
    }
    return known.backends().stream().anyMatch(backend -> key.startsWith(backend + "."))
        ? "not used, because that backend is not selected"
        : "not used by JMH; -lp lists the parameters that -p can set";
  }

  private <T> void map(String parameter, Setting<T> setting, Function<T, List<String>> texts) {
    used.add(setting.key());
    if (layers.isUsers(setting) && explicit.apply(parameter).isEmpty()) {
      values.put(parameter, texts.apply(layers.value(setting)));
    }
  }

  private static List<String> texts(List<?> items) {
    return items.stream().map(item -> item.toString().toLowerCase(Locale.ROOT)).toList();
  }

  private Collection<String> backends() {
    if (!explicit.apply("backend").isEmpty()) {
      return explicit.apply("backend");
    }
    List<String> names = layers.value(RunKeys.BACKEND);
    for (String name : names) {
      if (!known.backends().contains(name)) {
        String at = ConfigLayers.at("backend", layers.sourced("backend", RunKeys.BACKEND).origin());
        throw new ConfigException(
            at + "no backend \"" + name + "\"" + Settings.suggestion(name, known.backends()));
      }
    }
    return names;
  }

  /** JMH crosses all parameters, so a single value carries the settings of every backend. */
  private void mapSettings() {
    KnownKeys.commonSettings().forEach(setting -> used.add(setting.key()));
    List<String> settings = new ArrayList<>();
    for (String backend : backends()) {
      used.addAll(layers.usersKeysOf(backend));
      layers.textsOf(backend).forEach((key, text) -> settings.add(setting(backend, key, text)));
    }
    if (!settings.isEmpty()) {
      String configured = String.join(";", settings);
      // The last value of a key wins.
      List<String> merged =
          explicit.apply("settings").stream().map(own -> configured + ";" + own).toList();
      values.put("settings", merged.isEmpty() ? List.of(configured) : merged);
    }
  }

  private static String setting(String backend, String key, String text) {
    if (text.contains(";")) {
      throw new ConfigException(
          backend
              + "."
              + key
              + ": a semicolon separates settings in JMH; remove it from the value");
    }
    return backend + ":" + key + "=" + text;
  }
}
