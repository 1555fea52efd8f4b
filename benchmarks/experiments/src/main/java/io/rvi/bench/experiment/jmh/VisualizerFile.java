package io.rvi.bench.experiment.jmh;

import io.rvi.bench.bundle.Json;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The entries of {@link ScoresFile}, adapted to the JMH visualizer. The visualizer rounds a chart
 * to whole numbers once a score exceeds 5, and labels each bar with the values of all parameters.
 */
final class VisualizerFile {

  static final String NAME = "jmh-visualizer.json";

  private static final double US_PER_MS = 1e3;
  private static final double PERCENT = 100;

  private VisualizerFile() {}

  static String json(
      JmhResults results, List<String> changedParameters, Map<String, String> shared) {
    ArrayNode entries = Json.object().arrayNode();
    for (Score score : results.scores()) {
      if (score.figure().value() != null) {
        ObjectNode entry = ScoresFile.entry(score, shared);
        ObjectNode params = params(results, score, changedParameters);
        shared.forEach((name, value) -> params.put(name, ScoresFile.label(value)));
        entry.set("params", params);
        ObjectNode metric = (ObjectNode) entry.path("primaryMetric");
        if (score.figure().unit().equals("ms")) {
          Units.convert(metric, US_PER_MS, "us");
        } else if (score.figure().unit().equals("x")) {
          Units.convert(metric, PERCENT, "%");
        }
        entries.add(entry);
      }
    }
    return Json.text(entries);
  }

  /**
   * Returns the parameters that label a score's bar. All bars of a chart must have the same
   * parameter names, so a parameter that varies is included even where it has its default value.
   */
  private static ObjectNode params(JmhResults results, Score score, List<String> changed) {
    // If replicas and backend are the only two parameters, the visualizer groups the bars by
    // replica count and colours them by backend.
    ObjectNode params =
        Json.object()
            .put("replicas", Integer.toString(score.cell().replicas()))
            .put("backend", score.cell().backend());
    Combination combination = score.entry().combination();
    Set<String> lists = Set.of(Combination.BACKENDS, Combination.REPLICA_COUNTS);
    for (Map.Entry<String, String> one : combination.params().entrySet()) {
      String name = one.getKey();
      if (!params.has(name)
          && !lists.contains(name)
          && (changed.contains(name) || results.varies(combination, name))) {
        params.put(name, one.getValue().isEmpty() ? "none" : ScoresFile.label(one.getValue()));
      }
    }
    if (params.has(Combination.FLUSH)) {
      params.put(Combination.FLUSH, Labels.flush(score.cell()));
    }
    if (results.entriesOf(combination).size() > 1) {
      params.put(ScoresFile.MODE, score.entry().json().path("mode").asString(""));
    }
    return params;
  }
}
