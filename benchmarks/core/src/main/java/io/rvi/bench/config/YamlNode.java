package io.rvi.bench.config;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A YAML value with aliases resolved. Scalars stay text, because the type of a value depends on its
 * key.
 */
public sealed interface YamlNode {
  /** A key without a value, or {@code null}. */
  record Empty() implements YamlNode {}

  /** A single value. */
  record Scalar(String text) implements YamlNode {}

  /** A list. */
  record Sequence(List<YamlNode> items) implements YamlNode {}

  /** Distinct keys with their values. */
  record Mapping(List<Entry> entries) implements YamlNode {}

  /** A key, the line that it is on, and its value. */
  record Entry(String key, int line, YamlNode value) {}

  /** Converts this value to JSON, with every scalar as a string. */
  default JsonNode toJson() {
    JsonNodeFactory json = JsonNodeFactory.instance;
    if (this instanceof Sequence sequence) {
      ArrayNode array = json.arrayNode();
      sequence.items().forEach(item -> array.add(item.toJson()));
      return array;
    }
    if (this instanceof Mapping mapping) {
      ObjectNode object = json.objectNode();
      mapping.entries().forEach(entry -> object.set(entry.key(), entry.value().toJson()));
      return object;
    }
    return this instanceof Scalar scalar ? json.stringNode(scalar.text()) : json.nullNode();
  }
}
