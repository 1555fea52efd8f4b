package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.bundle.Json;
import io.rvi.bench.figure.CitedFigure;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes JMH's JSON format with one entry for each figure that a benchmark is designed to measure,
 * for tools that read only primary scores. Such tools identify a series by its benchmark name and
 * parameters, so neither may depend on where the command ran.
 */
final class ScoresFile {

  static final String NAME = "jmh-scores.json";

  /**
   * The name of the parameter that distinguishes the JMH modes of one benchmark. It is needed
   * because two modes can produce the same figure.
   */
  static final String MODE = "jmhMode";

  /** The value that JMH writes when a score has no confidence interval. */
  private static final String NONE = "NaN";

  private static final List<String> PERCENTILES =
      List.of("0.0", "50.0", "90.0", "95.0", "99.0", "99.9", "99.99", "99.999", "99.9999", "100.0");

  private ScoresFile() {}

  /**
   * Returns the file's JSON text.
   *
   * @param shared the {@link JmhPlan#sharedParameters}
   */
  static String json(List<Score> scores, Map<String, String> shared) {
    ArrayNode entries = Json.object().arrayNode();
    scores.stream()
        .filter(score -> score.figure().value() != null)
        .forEach(score -> entries.add(entry(score, shared)));
    return Json.text(entries);
  }

  static ObjectNode entry(Score score, Map<String, String> shared) {
    ObjectNode entry = (ObjectNode) score.entry().json().deepCopy();
    entry.put("benchmark", name(score));
    // The JMH visualizer uses the mode to decide whether a higher score is better.
    entry.put("mode", score.main().kind().isBetterIfHigher() ? "thrpt" : "avgt");
    ObjectNode params = entry.putObject("params");
    params(score, shared).forEach((name, value) -> params.put(name, label(value)));
    metric(score, entry.putObject("primaryMetric"));
    entry.putObject("secondaryMetrics");
    return entry;
  }

  /**
   * Replaces spaces and equals signs in a value, because the visualizer splits its labels there.
   */
  static String label(String value) {
    return value.replace('=', ':').replace(' ', '_');
  }

  /**
   * Returns the benchmark's name with the figure's name appended to the class name. The visualizer
   * draws all methods of a class on one axis, even if their units differ.
   */
  private static String name(Score score) {
    String benchmark = score.entry().combination().benchmark();
    int method = benchmark.lastIndexOf('.');
    return benchmark.substring(0, method)
        + "_"
        + score.main().name().replaceAll("\\W", "_")
        + benchmark.substring(method);
  }

  private static Map<String, String> params(Score score, Map<String, String> shared) {
    Map<String, String> params = new TreeMap<>(score.entry().combination().params());
    params.putAll(shared);
    params.keySet().removeAll(Set.of(Combination.BACKENDS, Combination.REPLICA_COUNTS));
    params.values().removeIf(String::isEmpty);
    params.put("backend", score.cell().backend());
    params.put("replicas", Integer.toString(score.cell().replicas()));
    params.replace(Combination.FLUSH, Labels.flush(score.cell()));
    params.put(MODE, score.entry().json().path("mode").asString(""));
    return params;
  }

  private static void metric(Score score, ObjectNode metric) {
    CitedFigure figure = score.cited();
    double value = Figures.value(figure);
    metric.put("score", value);
    if (Figures.hasInterval(figure)) {
      metric.put("scoreError", PairedRatio.rounded(Figures.high(figure) - value));
      metric.putArray("scoreConfidence").add(Figures.low(figure)).add(Figures.high(figure));
    } else {
      metric.put("scoreError", NONE);
      metric.putArray("scoreConfidence").add(NONE).add(NONE);
    }
    List<Double> sorted = score.values().stream().flatMap(List::stream).sorted().toList();
    ObjectNode percentiles = metric.putObject("scorePercentiles");
    for (String percent : PERCENTILES) {
      int rank = (int) Math.ceil(Double.parseDouble(percent) / 100 * sorted.size());
      percentiles.put(percent, sorted.isEmpty() ? value : sorted.get(Math.max(0, rank - 1)));
    }
    metric.put("scoreUnit", figure.unit());
    ArrayNode raw = metric.putArray("rawData");
    for (List<Double> fork : score.values()) {
      ArrayNode iterations = raw.addArray();
      fork.forEach(iterations::add);
    }
  }
}
