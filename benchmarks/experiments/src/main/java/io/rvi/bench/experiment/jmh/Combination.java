package io.rvi.bench.experiment.jmh;

import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.os.Digests;
import io.rvi.bench.plan.Cell;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One benchmark with one value for each of its parameters.
 *
 * @param benchmark JMH's name: package, class and method
 * @param params the parameter values, which include a {@link #LOCATIONS location} only if the
 *     command varies it
 * @param cells the cells that get a result. Unless {@link #isPaired} is true, only the first is
 *     measured; any others differ from it in their flush class alone, and share its failure counts
 * @param forks the number of fresh clusters that each cell is measured on
 */
public record Combination(
    String benchmark, Map<String, String> params, List<Cell> cells, int forks) {

  /** The parameters that list the backends and replica counts of a paired benchmark. */
  public static final String BACKENDS = "backends";

  public static final String REPLICA_COUNTS = "replicaCounts";

  /** The parameter for the flush class. A paired benchmark also accepts a list of classes. */
  public static final String FLUSH = "flush";

  /** The parameter that selects which flush classes each backend of a paired benchmark runs. */
  public static final String DEPLOYMENTS = "deployments";

  /** The parameter for the backends' other settings. */
  public static final String SETTINGS = "settings";

  /** Parameters that say where files are, and not what is measured. */
  public static final Set<String> LOCATIONS = Set.of("dataDir", "rawDir", "hostsFile");

  public Combination {
    params = Collections.unmodifiableMap(new TreeMap<>(params));
    cells = List.copyOf(cells);
  }

  /** The simple name of the benchmark's class. */
  public String name() {
    return name(benchmark);
  }

  /** Extracts the simple class name from JMH's name of a benchmark. */
  public static String name(String benchmark) {
    return benchmark.replaceFirst(".*\\.(\\w+)\\.\\w+$", "$1");
  }

  /** The value of a numeric parameter, or 0 if the benchmark does not have it. */
  public int number(String parameter) {
    return Integer.parseInt(params.getOrDefault(parameter, "0"));
  }

  /** Whether each fork measures several cells in alternating slices. */
  public boolean isPaired() {
    return params.containsKey(BACKENDS);
  }

  /** The cells whose clusters a fork starts. */
  public List<Cell> measuredCells() {
    return isPaired() ? cells : cells.subList(0, 1);
  }

  /** The entries of the {@code settings} parameter. */
  List<String> settings() {
    return Stream.of(params.getOrDefault(SETTINGS, "").split(";", -1))
        .filter(one -> !one.isEmpty())
        .toList();
  }

  /** The settings other than min ISR, which has its own columns in a table. */
  public List<String> settingsBesideColumns() {
    return settings().stream()
        .filter(one -> !one.replaceFirst("^[\\w-]+:", "").startsWith(Cell.MIN_IN_SYNC + "="))
        .toList();
  }

  /** The fewest forks with which a bundle's times of a paired benchmark may be cited. */
  public static int pairedForksNeeded() {
    return CitingRule.clustersNeeded(Periods.PER_FORK);
  }

  /** The name of a combination's directory below {@code raw/jmh/}. */
  public static String directory(String benchmark, Map<String, String> params) {
    Map<String, String> measured = new TreeMap<>(params);
    measured.keySet().removeAll(LOCATIONS);
    return name(benchmark) + "-" + digest(measured.toString());
  }

  static String digest(String text) {
    return Digests.sha256(text.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
  }

  /** Whether an entry of JMH's JSON is a result of this combination. */
  boolean matches(JsonNode entry) {
    return entry.path("benchmark").asString("").equals(benchmark)
        && params.entrySet().stream()
            .allMatch(
                one -> entry.path("params").path(one.getKey()).asString("").equals(one.getValue()));
  }
}
