package io.rvi.bench.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sources that a configuration is read from.
 *
 * @param file a YAML file, or null for none
 * @param environment the environment variables; those that begin with {@code RVI_} set keys
 * @param properties the {@code key=value} pairs of the command line; a later one wins
 */
public record ConfigSources(
    @Nullable Path file, Map<String, String> environment, List<String> properties) {
  public ConfigSources {
    environment = Map.copyOf(environment);
    properties = List.copyOf(properties);
  }

  /** Reads the file, whose name may start with {@code ~/}, or returns null if none was given. */
  public @Nullable ConfigFile readFile() {
    return file == null
        ? null
        : ConfigFile.read(UserPaths.expand(file, UserPaths.home(environment)));
  }
}
