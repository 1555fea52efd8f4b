package io.rvi.bench.config;

import io.rvi.spi.Setting;
import io.rvi.spi.SettingType;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Handles paths that no shell has expanded, because they come from files, environment variables or
 * {@code key=value} options.
 */
public final class UserPaths {
  private UserPaths() {}

  /** A key whose value is a directory; {@link #expand} gives its path. */
  public static Setting<String> directory(String key, String defaultText, String meaning) {
    return new Setting<>(
        key, SettingType.TEXT, defaultText, meaning, text -> complaint(text, "directory"));
  }

  /** A key whose value is a file; {@link #expand} gives its path. */
  public static Setting<String> file(String key, String defaultText, String meaning) {
    return new Setting<>(
        key, SettingType.TEXT, defaultText, meaning, text -> complaint(text, "file"));
  }

  /** Returns the value of {@code HOME}, or an empty string if it is not set. */
  public static String home(Map<String, String> environment) {
    return environment.getOrDefault("HOME", "");
  }

  /** Replaces a leading {@code ~} with the home directory. */
  public static String expand(String text, String home) {
    if (!text.equals("~") && !text.startsWith("~/")) {
      return text;
    }
    if (home.isEmpty()) {
      throw new ConfigException(text + ": HOME is not set; set it or write the full path");
    }
    return home + text.substring(1);
  }

  /**
   * Replaces a leading {@code ~} in a path with the home directory, as in {@code
   * --config=~/run.yaml}.
   */
  public static Path expand(Path path, String home) {
    return Path.of(expand(path.toString(), home));
  }

  private static String complaint(String text, String kind) {
    if (text.isBlank()) {
      return "must name a " + kind;
    }
    try {
      return Path.of(expand(text, "/")).toString().matches("[~$].*")
          ? "only ~/ is expanded; write the full path, or start it with ./"
          : "";
    } catch (InvalidPathException e) {
      return "is not a valid path: " + e.getReason();
    }
  }
}
