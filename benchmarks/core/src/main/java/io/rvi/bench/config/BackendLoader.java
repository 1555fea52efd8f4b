package io.rvi.bench.config;

import io.rvi.bench.config.GivenValues.Sourced;
import io.rvi.bench.config.Origin.Kind;
import io.rvi.bench.lab.BackendPath;
import io.rvi.spi.Setting;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Map;

/** Reads the keys that decide which backends exist and run, because those backends add keys. */
final class BackendLoader {
  private BackendLoader() {}

  /** Loads the backends on {@code backendPath}, and returns that key's value if it was set. */
  static Map<String, Sourced> load(List<Input> inputs, String home, Problems problems) {
    Setting<List<String>> key = RunKeys.BACKEND_PATH;
    Map<String, Sourced> values = read(List.of(key), inputs, problems).values();
    Sourced path =
        values.getOrDefault(
            key.key(), new Sourced(key.defaultText(), new Origin(Kind.DEFAULT, "")));
    List<String> paths =
        key.parse(path.text()).stream().map(one -> UserPaths.expand(one, home)).toList();
    try {
      BackendPath.use(paths.equals(List.of(RunKeys.NO_PATH)) ? List.of() : paths);
    } catch (IOException | InvalidPathException e) {
      throw new ConfigException(Problems.at(key.key(), path.origin()) + e.getMessage());
    }
    return values;
  }

  /**
   * Returns the names of the selected backends. This runs before the other keys are parsed, so
   * invalid values are ignored here and reported later with all other problems.
   */
  static List<String> selected(List<Input> inputs) {
    Map<String, String> texts =
        read(List.of(RunKeys.BACKEND, RunKeys.PRESET), inputs, new Problems()).texts();
    String preset = texts.getOrDefault(RunKeys.PRESET.key(), RunKeys.PRESET.defaultText());
    RunKeys.PRESET.parse(preset).texts().forEach(texts::putIfAbsent);
    return RunKeys.BACKEND.parse(
        texts.getOrDefault(RunKeys.BACKEND.key(), RunKeys.BACKEND.defaultText()));
  }

  private static GivenValues read(List<Setting<?>> keys, List<Input> inputs, Problems problems) {
    KeyNames only = new KeyNames().add("", keys);
    List<Input> own = inputs.stream().filter(input -> only.find(input.key()).isPresent()).toList();
    return new GivenValues(only, own, problems, ConfigLayers.KEY_ADVICE);
  }
}
