package io.rvi.bench.fault;

import java.util.Map;
import java.util.TreeMap;

/** A configured fault: its kind, such as {@code kill}, and its valid parameters by name. */
public record FaultSpec(String kind, Map<String, String> parameters) {
  /** Copies the parameters, sorted by key. */
  public FaultSpec {
    parameters = java.util.Collections.unmodifiableMap(new TreeMap<>(parameters));
  }

  /** The fault in one line, such as {@code kill aim=leader}. */
  public String toText() {
    StringBuilder text = new StringBuilder(kind);
    parameters.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
    return text.toString();
  }
}
