package io.rvi.isr.coordination;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The content of a znode as {@code key=value} lines, which are readable in any ZooKeeper shell.
 * Keys are unique, and values contain no line breaks.
 */
final class ZNodeFields {
  private final String path;
  private final Map<String, String> values;

  private ZNodeFields(String path, Map<String, String> values) {
    this.path = path;
    this.values = values;
  }

  /** Creates empty content for the znode at a path. */
  static ZNodeFields at(String path) {
    return new ZNodeFields(path, new LinkedHashMap<>());
  }

  /**
   * Parses the content of a znode.
   *
   * @throws IllegalStateException if a line is malformed; the message names the path and the line
   */
  static ZNodeFields of(ZNode node) {
    ZNodeFields fields = at(node.path());
    for (String line : node.text().lines().toList()) {
      int equals = line.indexOf('=');
      if (equals < 1
          || fields.values.put(line.substring(0, equals), line.substring(equals + 1)) != null) {
        throw new IllegalStateException(
            "znode " + node.path() + " holds a line that is not key=value: " + line);
      }
    }
    return fields;
  }

  ZNodeFields with(String key, Object value) {
    values.put(key, String.valueOf(value));
    return this;
  }

  Set<String> keys() {
    return values.keySet();
  }

  /**
   * Throws an exception if the content has a format version and that version is newer than {@code
   * newest}.
   */
  void requireVersion(String key, int newest) {
    if (has(key) && number(key) > newest) {
      throw new IllegalStateException(
          "znode "
              + path
              + " has format version "
              + number(key)
              + ", this software reads up to version "
              + newest
              + "; start the node with the software that wrote it, or a later one");
    }
  }

  boolean has(String key) {
    return values.containsKey(key);
  }

  String text(String key) {
    String value = values.get(key);
    if (value == null) {
      throw new IllegalStateException("znode " + path + " has no field " + key);
    }
    return value;
  }

  long number(String key) {
    String value = text(key);
    try {
      return Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw new IllegalStateException(
          "znode " + path + ": field " + key + " is not a number: " + value, e);
    }
  }

  byte[] bytes() {
    StringBuilder text = new StringBuilder();
    values.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }
}
