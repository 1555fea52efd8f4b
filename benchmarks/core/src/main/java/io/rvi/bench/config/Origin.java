package io.rvi.bench.config;

import java.nio.file.Path;

/**
 * Where a value came from.
 *
 * @param kind which layer
 * @param where the preset's name, the file's path, the variable or the option; empty for defaults
 * @param line the line in the file, from 1; 0 if there is none
 */
public record Origin(Kind kind, String where, int line) {
  /** An origin without a line. */
  public Origin(Kind kind, String where) {
    this(kind, where, 0);
  }

  /** The configuration layers, from lowest to highest precedence. */
  public enum Kind {
    /** The key's own default. */
    DEFAULT,
    /** The preset. */
    PRESET,
    /** The configuration file. */
    FILE,
    /** An {@code RVI_*} environment variable. */
    ENVIRONMENT,
    /** A command-line option. */
    COMMAND_LINE
  }

  /** Whether the user set the value, rather than a default or a preset. */
  public boolean isUsers() {
    return kind.compareTo(Kind.FILE) >= 0;
  }

  /** A copy without the file's directory, which a shared bundle must not reveal. */
  public Origin withoutDirectory() {
    return kind == Kind.FILE
        ? new Origin(kind, String.valueOf(Path.of(where).getFileName()), line)
        : this;
  }

  @Override
  public String toString() {
    return switch (kind) {
      case DEFAULT -> "default";
      case PRESET -> "preset " + where;
      case FILE -> "file " + where;
      case ENVIRONMENT -> "environment " + where;
      case COMMAND_LINE -> "command line";
    };
  }
}
