package io.rvi.bench.report.internal.review;

import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.HtmlRenderer;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.Json;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON that {@code review.js} reads. Views have most of their content in common, so each
 * distinct value is stored once in {@code pool}, and the others refer to it by its index. All
 * markup comes from the renderer, which has escaped its text.
 */
final class PageData {
  /** Tables differ in few rows. */
  private static final Pattern ROW = Pattern.compile("(?=<tr>)");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final StringJoiner pool = new StringJoiner(",\n", "[\n", "]");
  private final Map<JsonNode, Integer> indexes = new HashMap<>();
  private final IdentityHashMap<Block, Integer> rendered = new IdentityHashMap<>();
  private final ObjectNode views = Json.object();

  /** Adds {@code {parts: {name: [block]}, designs: [[name, standing, {need: steps}]]}}. */
  void add(Setup setup, View view) {
    ObjectNode node = Json.object();
    ObjectNode parts = node.putObject("parts");
    view.parts()
        .forEach(
            (name, blocks) -> {
              ArrayNode indices = parts.putArray(name);
              blocks.forEach(block -> indices.add(block(block)));
            });
    ArrayNode designs = node.putArray("designs");
    view.designs().forEach(one -> designs.add(design(one)));
    views.put(setup.key(), share(node));
  }

  /** The text, with the citations of all figures that the views show. */
  String text(Map<String, String> citations) {
    ObjectNode texts = Json.object();
    citations.forEach(texts::put);
    ArrayNode predicates = NODES.arrayNode();
    for (Judgement.Status status : Judgement.Status.values()) {
      predicates.add(HtmlRenderer.fragment(status.predicate()));
    }
    return ("{\"predicates\":" + predicates + ",\n\"views\":" + views)
        + (",\n\"citations\":" + texts + ",\n\"pool\":" + pool + "}");
  }

  private int share(JsonNode value) {
    Integer known = indexes.putIfAbsent(value, indexes.size());
    if (known != null) {
      return known;
    }
    pool.add(value.toString());
    return indexes.size() - 1;
  }

  /** A list of pieces of markup. */
  private int block(Block block) {
    Integer known = rendered.get(block);
    if (known != null) {
      return known;
    }
    ArrayNode pieces = NODES.arrayNode();
    ROW.splitAsStream(HtmlRenderer.fragment(block))
        .forEach(one -> pieces.add(share(NODES.stringNode(one))));
    int index = share(pieces);
    rendered.put(block, index);
    return index;
  }

  private int design(DesignRules design) {
    ArrayNode node = NODES.arrayNode().add(HtmlRenderer.fragment(Sentence.of(design.name())));
    ObjectNode rules = node.add(judgement(design.standing())).addObject();
    design
        .rules()
        .forEach(
            (need, rule) -> {
              ArrayNode steps = NODES.arrayNode();
              rule.steps().forEach((from, one) -> steps.addArray().add(from).add(judgement(one)));
              rules.put(need.key(), share(steps));
            });
    return share(node);
  }

  /** {@code [status, reason, [[head, tail, kind]]]}. */
  @SuppressWarnings("EnumOrdinal") // The script sorts by the order of both enums.
  private int judgement(Judgement judgement) {
    ArrayNode node =
        NODES
            .arrayNode()
            .add(judgement.status().ordinal())
            .add(HtmlRenderer.fragment(judgement.reason()));
    ArrayNode changes = node.addArray();
    for (Judgement.Change change : judgement.changes()) {
      ArrayNode words = NODES.arrayNode();
      List.of(change.head(), change.tail()).forEach(one -> words.add(HtmlRenderer.fragment(one)));
      changes.add(share(words.add(change.kind().ordinal())));
    }
    return share(node);
  }
}
