package io.rvi.bench.verify;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares a stored derived file with a freshly derived copy. Only values are compared, so that a
 * change of wording never makes a stored bundle fail verification. Every field counts as a value
 * unless this class lists it as prose. An empty field equals an absent one, which lets a later
 * format add optional fields.
 */
public final class StoredValues {
  /**
   * The id prefix of figures whose note is a verdict. Such a note is compared as a value, unlike
   * other notes.
   */
  public static final String VERDICT = "verdict";

  /**
   * Matches the apostrophe that escapes a spreadsheet formula. Earlier versions wrote it in some
   * files only.
   */
  private static final Pattern FORMULA_GUARD = Pattern.compile("^(\"?)'(?=[=+\\-@\\t])");

  private static final Set<String> PROSE =
      Set.of("note", "notes", "remark", "remarks", "claim", "expected", "text");

  /**
   * The fields that contain sentences which are displayed exactly as stored. The numbers and
   * warning labels in these sentences are therefore compared as values.
   */
  private static final Set<String> EVIDENCE = Set.of("marks", "seen", "stamp");

  private static final Pattern MARK_OR_NUMBER =
      Pattern.compile(
          Stream.of(Mark.values())
              .map(mark -> mark.name().replace("_", "[ _]"))
              .sorted(Comparator.comparingInt(String::length).reversed())
              .collect(Collectors.joining("|", "", "|PREVIEW|(?<!\\w)-?\\d+(\\.\\d+)?")));

  private static final Pattern CSV_FIELD =
      Pattern.compile("\\G((?:\"[^\"]*+\")++|[^,\"\r\n]*+)(,|\r\n)");

  private StoredValues() {}

  /**
   * Whether a stored JSON or CSV file has the same values as the freshly derived one. CSV columns
   * that only the derived file has are ignored.
   */
  public static boolean match(String path, String stored, String derived) {
    return path.endsWith(".csv")
        ? matchColumns(csv(stored), csv(derived))
        : match(Json.parse(stored), Json.parse(derived));
  }

  /** Whether two JSON trees hold the same values. */
  public static boolean match(JsonNode stored, JsonNode derived) {
    return values("", stored).equals(values("", derived));
  }

  private static boolean matchColumns(JsonNode stored, JsonNode derived) {
    Collection<String> columns = stored.get(0).propertyNames();
    derived
        .valueStream()
        .filter(JsonNode::isObject)
        .forEach(row -> ((ObjectNode) row).retain(columns));
    return match(stored, derived);
  }

  private static Object values(String field, JsonNode node) {
    if (node.isArray()) {
      return node.valueStream().map(element -> values(field, element)).toList();
    }
    if (node.isString() && EVIDENCE.contains(field)) {
      List<String> found =
          MARK_OR_NUMBER.matcher(node.asString()).results().map(MatchResult::group).toList();
      // The field "seen" says what was observed when a claim was tested. Keep its order, because
      // only a number's position tells which backend the number belongs to.
      return field.equals("seen") ? found : found.stream().sorted().toList();
    }
    if (!node.isObject()) {
      return node;
    }
    Map<String, Object> values = new HashMap<>();
    for (Map.Entry<String, JsonNode> entry : node.properties()) {
      if (!PROSE.contains(entry.getKey()) || isVerdict(node)) {
        values.put(entry.getKey(), values(entry.getKey(), entry.getValue()));
      }
    }
    values.values().removeIf(StoredValues::isEmpty);
    return values;
  }

  private static boolean isEmpty(Object value) {
    return value instanceof NullNode || (value instanceof List<?> list && list.isEmpty());
  }

  /**
   * Whether a figure is a latency comparison. The note of such a figure is its verdict, such as
   * {@code slower}.
   */
  private static boolean isVerdict(JsonNode figure) {
    return figure.path("id").asString("").startsWith(VERDICT + "/")
        || figure.path("experiment").asString("").equals(VERDICT);
  }

  /**
   * Parses CSV into one JSON object per row. Any malformed remainder is appended, so that every
   * byte is compared.
   */
  private static JsonNode csv(String text) {
    ArrayNode rows = Json.object().arrayNode();
    List<String> header = new ArrayList<>();
    List<String> fields = new ArrayList<>();
    int parsed = 0;
    Matcher field = CSV_FIELD.matcher(text);
    while (field.find()) {
      fields.add(FORMULA_GUARD.matcher(field.group(1)).replaceFirst("$1"));
      if (field.group(2).equals(",")) {
        continue;
      }
      if (header.isEmpty()) {
        header.addAll(fields);
      } else if (fields.size() == header.size()) {
        ObjectNode row = rows.addObject();
        for (int i = 0; i < fields.size(); i++) {
          row.put(header.get(i), fields.get(i).isEmpty() ? null : fields.get(i));
        }
      } else {
        break;
      }
      fields.clear();
      parsed = field.end();
    }
    return rows.add(text.substring(parsed));
  }
}
