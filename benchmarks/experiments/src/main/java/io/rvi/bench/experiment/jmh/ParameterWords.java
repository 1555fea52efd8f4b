package io.rvi.bench.experiment.jmh;

import io.rvi.bench.analysis.Figures;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Describes a benchmark's parameters in words, for citations. It omits the parameters that the
 * figure's cell already states.
 */
final class ParameterWords {
  /** The parameters that define what was measured. They are stated even at their defaults. */
  private static final Set<String> ALWAYS =
      Set.of("seconds", "depth", "event", "consistency", "readBytes");

  private ParameterWords() {}

  static String load(Combination combination) {
    String rate = combination.params().get("ratePerSecond");
    boolean reads = "read".equals(combination.params().get("operation"));
    return rate == null ? "closed loop" : rate + (reads ? " reads/s" : " appends/s");
  }

  static List<String> conditions(Combination combination, List<String> changed) {
    return conditions(combination.params(), changed);
  }

  /** Returns the conditions of a load that may end before the others. */
  static List<String> withoutLength(Combination combination, List<String> changed) {
    Map<String, String> params = new TreeMap<>(combination.params());
    params.remove("seconds");
    return conditions(params, changed);
  }

  private static List<String> conditions(Map<String, String> params, List<String> changed) {
    return params.entrySet().stream()
        .filter(one -> ALWAYS.contains(one.getKey()) || changed.contains(one.getKey()))
        .map(one -> phrase(one.getKey(), one.getValue()))
        .filter(phrase -> !phrase.isEmpty())
        .toList();
  }

  private static String phrase(String name, String value) {
    String words = value.toLowerCase(Locale.ROOT).replace('_', ' ');
    return switch (name) {
      case "seconds" -> "measured for " + value + " s";
      case "extraSeconds" -> value.equals("0") ? "" : "longer where the p99 was undecided";
      case "depth" -> "pipeline depth " + value;
      case "event" -> words;
      case "consistency" -> words + " reads";
      case "readBytes" -> "reads of up to " + value + " bytes";
      case "filled" -> "a log of " + value + " records";
      case "arrivals" -> "arrival pattern " + words;
      case "operation" -> value.equals("visible") ? "timed until a consumer read the record" : "";
      case "partitions", "producers" -> value.equals("1") ? "" : value + " " + name;
      case "consumers" -> Figures.count(Integer.parseInt(value), "consumer", name);
      case "warmUpSeconds" -> value.equals("-1") ? "" : "fixed warm-up of " + value + " s";
      case "warmUpMaxSeconds" ->
          value.equals("0") ? "fixed warm-up" : "warm-up of at most " + value + " s";
      case "floorSeconds" -> value.equals("0") ? "" : "baseline measured for " + value + " s";
      case "resumeMaxMs" -> "at least " + value + " ms allowed for writes to resume";
      case "lossRecords" -> value.equals("0") ? "" : value + " records per disk-loss trial";
      case "dataDir", "rawDir", "hostsFile" -> name + " " + value;
      default -> "";
    };
  }
}
