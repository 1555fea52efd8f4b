package io.rvi.bench.experiment.jmh;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts the metrics in JMH's JSON to other units. */
final class Units {

  /** The units that {@code -tu} can select, as JMH prints them. */
  private static final Map<String, TimeUnit> TIMES =
      Map.of(
          "ns", TimeUnit.NANOSECONDS,
          "us", TimeUnit.MICROSECONDS,
          "ms", TimeUnit.MILLISECONDS,
          "s", TimeUnit.SECONDS,
          "min", TimeUnit.MINUTES,
          "hr", TimeUnit.HOURS);

  private static final List<String> VALUES =
      List.of("score", "scoreError", "scoreConfidence", "scorePercentiles", "rawData");

  private static final double NS_PER_US = 1e3;
  private static final double NS_PER_S = 1e9;

  private Units() {}

  /**
   * Returns a copy of JMH's results in fixed units: microseconds for the times that JMH measured,
   * and operations per second for its rates. Figures that a trial reports itself do not depend on
   * {@code -tu}.
   */
  static JsonNode fixed(JsonNode results) {
    JsonNode copy = results.deepCopy();
    for (JsonNode entry : copy) {
      fix(entry.path("primaryMetric"));
      fix(entry.path("secondaryMetrics").path(MainFigure.RECORDS.name()));
    }
    return copy;
  }

  private static void fix(JsonNode metric) {
    String unit = metric.path("scoreUnit").asString("");
    TIMES.forEach(
        (name, time) -> {
          if (unit.equals(name + "/op")) {
            convert((ObjectNode) metric, time.toNanos(1) / NS_PER_US, "us/op");
          } else if (unit.equals("ops/" + name)) {
            convert((ObjectNode) metric, NS_PER_S / time.toNanos(1), "ops/s");
          }
        });
  }

  /** Multiplies all values of a metric in place, and gives it a new unit. */
  static void convert(ObjectNode metric, double factor, String unit) {
    metric.put("scoreUnit", unit);
    VALUES.stream()
        .filter(metric::has)
        .forEach(field -> metric.set(field, times(metric.path(field), factor)));
    // The histogram is a list of forks. Each fork is a list of iterations, and each iteration is a
    // list of (value, count) pairs.
    metric
        .path("rawDataHistogram")
        .valueStream()
        .flatMap(JsonNode::valueStream)
        .flatMap(JsonNode::valueStream)
        .forEach(pair -> ((ArrayNode) pair).set(0, times(pair.path(0), factor)));
  }

  private static JsonNode times(JsonNode node, double factor) {
    if (node instanceof ArrayNode array) {
      for (int i = 0; i < array.size(); i++) {
        array.set(i, times(array.path(i), factor));
      }
    } else if (node instanceof ObjectNode object) {
      List.copyOf(object.propertyNames())
          .forEach(name -> object.set(name, times(object.path(name), factor)));
    } else if (node.isNumber()) {
      // Multiply as decimals, because binary floating point would add spurious digits.
      return DoubleNode.valueOf(
          BigDecimal.valueOf(node.asDouble()).multiply(BigDecimal.valueOf(factor)).doubleValue());
    }
    return node;
  }
}
