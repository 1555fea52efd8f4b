package io.rvi.bench.report;

import io.rvi.bench.analysis.internal.FewRepetitions;
import io.rvi.bench.analysis.internal.Layouts;
import io.rvi.bench.analysis.internal.engine.RunReport;
import io.rvi.bench.internal.experiments.latency.analysis.ForkLatencies;
import io.rvi.bench.report.internal.FigureIndex;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.result.Json;
import io.rvi.bench.stats.Comparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Two bundles side by side: figures of the same id, and the conditions that differ. A ratio of
 * latencies has an interval and a verdict where both cells were repeated often enough to carry one.
 *
 * @param differences conditions that the bundles do not share, one line each; not empty means that
 *     a ratio is of more than the figure's name
 * @param rows every figure that one of them has
 */
public record BundleComparison(List<String> differences, List<Row> rows) {
  /** Of the resampling: the same two bundles compare the same each time. */
  private static final long SEED = 1;

  public BundleComparison {
    differences = List.copyOf(differences);
    rows = List.copyOf(rows);
  }

  /**
   * One figure.
   *
   * @param a of the first bundle, null where it has none of this id
   * @param b of the second
   * @param comparison the second against the first, over their repetitions; null for a figure that
   *     is no latency, and where one of them has too few repetitions that show it
   */
  public record Row(
      FigureId id,
      @Nullable CitedFigure a,
      @Nullable CitedFigure b,
      @Nullable Comparison comparison) {
    /** The second value as a multiple of the first; null without two exact values. */
    public @Nullable Double ratio() {
      CitedFigure first = a;
      CitedFigure second = b;
      if (first == null || second == null || first.atLeast() || second.atLeast()) {
        return null;
      }
      Double under = first.value();
      Double over = second.value();
      return under == null || over == null || under == 0 ? null : over / under;
    }
  }

  /**
   * Compares.
   *
   * @param a the first, complete
   * @param b the second, complete
   * @throws BundleException when a file of one cannot be read
   */
  public static BundleComparison of(Bundle a, Bundle b) throws BundleException {
    FigureIndex first = new FigureIndex(a.figures());
    FigureIndex second = new FigureIndex(b.figures());
    Map<FigureId, double[]> firstForks = forks(a);
    Map<FigureId, double[]> secondForks = forks(b);
    List<Row> rows =
        Stream.concat(first.ids().stream(), second.ids().stream())
            .distinct()
            .map(
                id ->
                    new Row(
                        id,
                        first.find(id).orElse(null),
                        second.find(id).orElse(null),
                        comparison(firstForks.get(id), secondForks.get(id))))
            .toList();
    return new BundleComparison(differences(conditions(a), conditions(b)), rows);
  }

  private static Map<FigureId, double[]> forks(Bundle bundle) throws BundleException {
    try {
      return bundle.has(RunJson.FINDINGS_PATH)
          ? ForkLatencies.of(
              RunJson.plan(bundle.read(RunJson.PLAN_PATH)),
              RunJson.findings(bundle.read(RunJson.FINDINGS_PATH)))
          : Map.of();
    } catch (IllegalArgumentException e) {
      throw new BundleException(
          "bundle " + bundle.directory() + ": " + RunJson.FINDINGS_PATH + ": " + e.getMessage(), e);
    }
  }

  private static @Nullable Comparison comparison(
      double @Nullable [] first, double @Nullable [] second) {
    return first == null || second == null ? null : FewRepetitions.compare(second, first, SEED);
  }

  private static List<String> differences(Map<String, String> a, Map<String, String> b) {
    TreeSet<String> names = new TreeSet<>(a.keySet());
    names.addAll(b.keySet());
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      String first = a.getOrDefault(name, "none");
      String second = b.getOrDefault(name, "none");
      if (!first.equals(second)) {
        differences.add(name + ": " + first + " against " + second);
      }
    }
    return differences;
  }

  /** What figures depend on, by name; what changes from run to run by itself is left out. */
  private static Map<String, String> conditions(Bundle bundle) throws BundleException {
    Map<String, String> conditions = new TreeMap<>();
    // Bundles that predate these keys had their defaults.
    conditions.putAll(Layouts.DEFAULTS);
    RunReport.parse(bundle, Conditions.CONFIG_PATH, Json::parse)
        .properties()
        .forEach(
            entry -> conditions.put(entry.getKey(), entry.getValue().path("value").asString("")));
    JsonNode env = RunReport.parse(bundle, Conditions.ENV_PATH, Json::parse);
    for (String path :
        List.of(
            "machine/processors",
            "machine/processorModel",
            "machine/memoryBytes",
            "system/version",
            "jvm/version",
            "disk/fileSystem",
            "source/commit")) {
      conditions.put(path, env.at("/" + path).asString("unknown"));
    }

    conditions.put("machine/cpuQuota", env.at("/machine/cpuQuota").asString("none recorded"));

    // Methods change with the rules, such as how stored bytes are counted.
    conditions.put(
        "plan/rules",
        RunReport.parse(bundle, RunJson.PLAN_PATH, Json::parse).path("rules").asString("1"));
    String backends = "config/backends.json";
    if (bundle.has(backends)) {
      for (JsonNode jar : RunReport.parse(bundle, backends, Json::parse).path("backendPath")) {
        conditions.put("backendPath/" + jar.path("name").asString(), jar.path("sha256").asString());
      }
    }
    return conditions;
  }
}
