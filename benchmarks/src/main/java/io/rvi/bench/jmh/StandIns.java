package io.rvi.bench.jmh;

import java.io.Serializable;
import java.util.Map;

/**
 * The stored form of each parameter value that must not appear in a bundle.
 *
 * @param byParameter the stored forms, by parameter and value
 */
public record StandIns(Map<String, Map<String, String>> byParameter) implements Serializable {
  /** Returns the stored form of a parameter's value. */
  public String value(String name, String value) {
    return byParameter.getOrDefault(name, Map.of()).getOrDefault(value, value);
  }
}
