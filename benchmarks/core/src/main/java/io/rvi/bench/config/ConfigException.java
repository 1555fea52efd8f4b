package io.rvi.bench.config;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Thrown for a configuration that cannot be used. The message has one line per problem. Each line
 * names the key, says where its value came from, and says what to do.
 */
public final class ConfigException extends RuntimeException {
  /**
   * Creates the exception.
   *
   * @param message one line that names the key and its origin, and says what is wrong and what is
   *     expected
   */
  public ConfigException(String message) {
    this(List.of(message));
  }

  private ConfigException(List<String> problems) {
    super(problems.stream().map(Problems::oneLine).collect(Collectors.joining("\n")));
  }

  /** An exception for several problems. */
  public static ConfigException of(List<String> problems) {
    return new ConfigException(problems);
  }

  /** The lines of the message. */
  public List<String> problems() {
    return String.valueOf(getMessage()).lines().toList();
  }
}
