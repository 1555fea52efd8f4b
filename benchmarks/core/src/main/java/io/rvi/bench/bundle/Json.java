package io.rvi.bench.bundle;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes the canonical JSON of bundles: UTF-8, indented by two spaces, with line feeds
 * and a final line feed. The same tree gives the same bytes on every machine and in every locale.
 * NaN and infinities are rejected; a missing figure is written as null with a reason.
 */
public final class Json {
  private static final DefaultPrettyPrinter PRINTER =
      new DefaultPrettyPrinter()
          .withObjectIndenter(new DefaultIndenter("  ", "\n"))
          .withArrayIndenter(new DefaultIndenter("  ", "\n"));

  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .defaultPrettyPrinter(PRINTER)
          .build();

  private Json() {}

  /** An empty object whose members keep their order. */
  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  /**
   * Serialises a tree to UTF-8 bytes.
   *
   * @throws IllegalArgumentException if it contains NaN or an infinity
   */
  public static byte[] bytes(JsonNode tree) {
    return text(tree).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Serialises a tree to text.
   *
   * @throws IllegalArgumentException if it contains NaN or an infinity
   */
  public static String text(JsonNode tree) {
    refuseUnwritable(tree, "");
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(tree) + "\n";
  }

  /**
   * Parses strictly: the text must be exactly one value, without duplicate keys.
   *
   * @throws IllegalArgumentException if the text is malformed; the message names the line
   */
  public static JsonNode parse(String text) {
    return strictly(() -> MAPPER.readTree(text));
  }

  /**
   * Like {@link #parse(String)}, for a file that an editor may have saved with a byte order mark.
   */
  public static JsonNode parse(byte[] bytes) {
    return strictly(() -> MAPPER.readTree(bytes));
  }

  private static JsonNode strictly(Supplier<JsonNode> parser) {
    try {
      JsonNode tree = parser.get();
      if (tree.isMissingNode()) {
        throw new IllegalArgumentException("not JSON: empty");
      }
      return tree;
    } catch (JacksonException e) {
      // An error of the decoder has no location.
      String at = e.getLocation() == null ? "" : " at line " + e.getLocation().getLineNr();
      throw new IllegalArgumentException(
          "not JSON" + at + ": " + e.getOriginalMessage().lines().findFirst().orElse(""), e);
    }
  }

  private static void refuseUnwritable(JsonNode node, String path) {
    if (node.isNumber() && !Double.isFinite(node.doubleValue()) && !node.isIntegralNumber()) {
      throw new IllegalArgumentException(
          "JSON has no " + node.doubleValue() + " (at " + path + "): write null and a reason");
    }
    if (node.isObject()) {
      node.properties()
          .forEach(entry -> refuseUnwritable(entry.getValue(), path + "/" + entry.getKey()));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        refuseUnwritable(node.get(i), path + "/" + i);
      }
    }
  }
}
