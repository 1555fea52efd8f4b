package io.rvi.bench.review;

import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.ResultId;
import io.rvi.bench.model.Sizing;
import io.rvi.bench.model.Survival;
import io.rvi.bench.render.Block.Matrix;
import io.rvi.bench.render.HtmlRenderer;
import io.rvi.bench.render.Sentence;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON in which {@code review.js} looks up the answer for any setting of the page's controls.
 * The answers share most of their content, so each distinct value is stored once in {@code pool}
 * and is referred to by its index. All markup comes from the HTML renderer, which has already
 * escaped the text.
 */
final class PageData {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final Library library;
  private final Controls controls;
  private final Map<JsonNode, Integer> pool = new LinkedHashMap<>();
  private final Map<Sentence, Integer> sentences = new HashMap<>();
  private final Map<List<Object>, Integer> timings = new HashMap<>();

  PageData(Library library, Controls controls) {
    this.library = library;
    this.controls = controls;
  }

  /**
   * Returns the JSON text. It includes a citation for every figure in the answers and in {@code
   * others}, which holds the sentences from the rest of the page.
   */
  String text(Stream<Sentence> others) {
    ObjectNode root = Json.object();
    ObjectNode answers = root.putObject("answers");
    controls.failures().forEach((key, survival) -> answers.set(key, answer(survival)));
    Load load = controls.wanted().load();
    root.set("existing", array(library.existing.stream().map(one -> times(one.times(load)))));
    root.put("ruledOut", Recommendation.RULED_OUT);
    ObjectNode citations = root.putObject("citations");
    Stream.concat(others, sentences.keySet().stream())
        .flatMap(Sentence::resultIds)
        .distinct()
        .sorted()
        .forEach(id -> citations.put(id, library.citation(ResultId.parse(id))));
    root.putArray("pool").addAll(pool.keySet());
    return root.toString();
  }

  /**
   * Returns one answer as the array {@code [question, rows, times by protocol, choices by outcome,
   * round trips]}.
   */
  private JsonNode answer(Survival survival) {
    Requirements wanted = controls.wanted().with(survival);
    List<Recommendation> all = Recommendation.of(library, wanted);
    Matrix table = Recommendation.table(all, wanted, one -> one.evidence().veto().isPresent());
    List<Sizing> sizes = all.stream().map(Recommendation::sizing).toList();
    return NODES
        .arrayNode()
        .add(markup(Sentence.of(wanted.question())))
        .add(
            array(
                Stream.concat(Stream.of(table.head()), table.rows().stream())
                    .map(row -> share(array(row.stream().map(this::markup))))))
        .add(array(all.stream().map(one -> timing(one.sizing(), sizes, survival))))
        .add(
            array(
                IntStream.range(0, 1 << (2 * all.size()))
                    .mapToObj(outcome -> choice(all, outcome))))
        .add(roundTrips(sizes, survival));
  }

  /**
   * Returns the pool index of the conclusion for an outcome. An outcome is a bit mask with two bits
   * per protocol. The low bit means that a limit is missed, and the high bit means that a limit is
   * undecided.
   */
  private int choice(List<Recommendation> all, int outcome) {
    List<Recommendation> left =
        all.stream()
            .filter(
                one ->
                    (outcome & (1 << (2 * all.indexOf(one)))) == 0
                        && one.evidence().veto().isEmpty())
            .toList();
    return markup(
        Sentence.of(
            Recommendation.choice(
                all, left, one -> (outcome & (2 << (2 * all.indexOf(one)))) != 0)));
  }

  /**
   * Returns the pool index of an array that holds the sizing's times for each choice of hardware.
   * The times are cached by both sizings and the zone requirements, because the rest of {@code
   * survival} does not affect them.
   */
  private int timing(Sizing sizing, List<Sizing> sizes, Survival survival) {
    return timings.computeIfAbsent(
        List.of(sizing, sizes, survival.zones(), survival.zoneLoss()),
        absent ->
            share(
                array(
                    controls.hardware(survival).stream()
                        .map(one -> times(new Timing(library, sizing, one).times())))));
  }

  /** Returns the pool index of an array with a sentence for each choice of hardware. */
  private int roundTrips(List<Sizing> sizes, Survival survival) {
    return timings.computeIfAbsent(
        List.of(sizes, survival.zones()),
        absent ->
            share(
                array(
                    controls.hardware(survival).stream()
                        .map(one -> markup(Answer.premise(library, sizes, one))))));
  }

  private int times(Times times) {
    return share(
        array(Stream.of(markup(times.opening()), steps(times.p99()), steps(times.stall()))));
  }

  /**
   * Returns the pool index of an array with one entry per step of the limit. Each entry is {@code
   * [lowest limit, outcome bits, reason]}.
   */
  private int steps(Limit limit) {
    ArrayNode steps = NODES.arrayNode();
    limit
        .steps()
        .forEach(
            (from, one) ->
                steps
                    .addArray()
                    .add(from)
                    .add(
                        switch (one.status()) {
                          case MET -> 0;
                          case MISSED -> 1;
                          case OPEN -> 2;
                        })
                    .add(markup(one.reason())));
    return share(steps);
  }

  private int markup(Sentence sentence) {
    return sentences.computeIfAbsent(
        sentence, absent -> share(NODES.stringNode(HtmlRenderer.fragment(sentence))));
  }

  private int share(JsonNode value) {
    return pool.computeIfAbsent(value, absent -> pool.size());
  }

  private static ArrayNode array(Stream<Integer> indexes) {
    ArrayNode array = NODES.arrayNode();
    indexes.forEach(array::add);
    return array;
  }
}
