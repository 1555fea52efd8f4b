package io.rvi.bench.internal.report;

import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * One setting of the parity check.
 *
 * @param values each backend's value, in words
 * @param isInherent whether no setting could make them equal
 */
public record ParityRow(String key, String values, boolean isEqual, boolean isInherent) {
  static ParityRow of(Map.Entry<String, JsonNode> stored) {
    JsonNode row = stored.getValue();
    String values =
        row.propertyNames().stream()
            .filter(name -> !name.equals("equal") && !name.equals("inherent"))
            .sorted()
            .map(backend -> backend + " " + row.path(backend).asString(""))
            .collect(Collectors.joining(", "));
    return new ParityRow(
        stored.getKey(),
        values,
        row.path("equal").asBoolean(false),
        row.path("inherent").asBoolean(false));
  }
}
