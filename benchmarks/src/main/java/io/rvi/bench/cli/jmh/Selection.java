package io.rvi.bench.cli.jmh;

import io.rvi.bench.config.ConfigException;
import io.rvi.bench.config.JmhRequest;
import io.rvi.bench.config.KeyHints;
import io.rvi.bench.config.KeyNames;
import io.rvi.bench.config.Problems;
import io.rvi.bench.config.SharedKeys;
import io.rvi.bench.config.ShellWords;
import io.rvi.bench.jmh.ForkCells;
import io.rvi.bench.lab.Lab;
import io.rvi.bench.os.Secrets;
import io.rvi.bench.run.Experiments;
import io.rvi.spi.CommonSettings;
import io.rvi.spi.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Defaults;

/**
 * The benchmarks that a command line selects. JMH silently ignores unknown parameters, and patterns
 * that match no benchmark. After a typo, JMH would therefore measure something other than what was
 * requested. This class reports both mistakes.
 */
final class Selection {
  private final List<BenchmarkListEntry> all;
  private final List<BenchmarkListEntry> selected;

  /**
   * Applies the include and exclude patterns. Throws a {@link ConfigException} if a pattern is
   * invalid, an include pattern matches nothing, or every selected benchmark is excluded.
   */
  Selection(JmhOptions options) throws IOException {
    try (InputStream in = Selection.class.getResourceAsStream(BenchmarkList.BENCHMARK_LIST)) {
      if (in == null) {
        throw new IOException("no " + BenchmarkList.BENCHMARK_LIST + " on the class path");
      }
      all = BenchmarkList.readBenchmarkList(in);
    }
    selected = new ArrayList<>(options.getIncludes().isEmpty() ? all : List.of());
    for (String include : options.getIncludes()) {
      if (!selected.addAll(matching(include))) {
        List<String> names = all.stream().map(Selection::name).distinct().sorted().toList();
        throw new ConfigException(
            "no benchmark matches " + include + Settings.suggestion(include, names));
      }
    }
    options.getExcludes().forEach(exclude -> selected.removeAll(matching(exclude)));
    if (selected.isEmpty()) {
      throw new ConfigException("-e excludes every selected benchmark; -l lists them");
    }
  }

  /** The selected benchmarks' parameters with their defaults. */
  Map<String, List<String>> defaults() {
    return parameters(selected);
  }

  /**
   * Returns the values that a parameter will have, or an empty collection if it is neither given
   * nor declared.
   */
  Collection<String> values(JmhOptions options, String name) {
    return options.getParameter(name).orElse(defaults().getOrDefault(name, List.of()));
  }

  /** Returns the values that a parameter will have in one benchmark, which must declare it. */
  static Collection<String> values(JmhOptions options, BenchmarkListEntry entry, String name) {
    String[] defaults = Objects.requireNonNull(entry.getParams().get().get(name), name);
    return options.getParameter(name).orElse(List.of(defaults));
  }

  /** Returns each selected benchmark once, even if several patterns match it. */
  List<BenchmarkListEntry> entries() {
    return selected.stream().distinct().toList();
  }

  /** Maps the name of each selected benchmark to the name of the corresponding experiment. */
  Map<String, String> experiments() {
    Map<String, String> experiments = new TreeMap<>();
    for (BenchmarkListEntry entry : selected) {
      Experiments.all().stream()
          .filter(one -> one.benchmarks().contains(name(entry)))
          .forEach(one -> experiments.put(name(entry), one.name()));
    }
    return experiments;
  }

  /** Describes the selected benchmarks for the code that applies a configuration to them. */
  List<JmhRequest.Benchmark> benchmarks(JmhOptions options) {
    Map<String, String> experiments = experiments();
    return entries().stream()
        .map(
            entry ->
                new JmhRequest.Benchmark(
                    name(entry),
                    experiments.getOrDefault(name(entry), ""),
                    entry.getParams().orElse(Map.of()).keySet(),
                    options.isTimed(entry),
                    entry.getMeasurementIterations().orElse(Defaults.MEASUREMENT_ITERATIONS),
                    entry.getWarmupIterations().orElse(Defaults.WARMUP_ITERATIONS)))
        .toList();
  }

  /** The names of the selected benchmarks that do not declare the given parameter. */
  List<String> without(String parameter) {
    return selected.stream()
        .filter(entry -> !entry.getParams().orElse(Map.of()).containsKey(parameter))
        .map(Selection::name)
        .distinct()
        .sorted()
        .toList();
  }

  /** Reports parameters that the selected benchmarks do not take. */
  void check(JmhOptions options, Problems problems) {
    Set<String> known = parameters(all).keySet();
    for (String name : options.explicitNames()) {
      String meant = JmhOptions.LISTS.getOrDefault(name, name);
      if (!known.contains(meant)) {
        problems.add("-p " + name + ": no benchmark has it" + hint(name, options));
      } else if (!defaults().containsKey(meant)) {
        problems.add("-p " + name + ": no selected benchmark has it; -lp lists their parameters");
      }
    }
  }

  private String hint(String typed, JmhOptions options) {
    String key =
        KeyHints.synonyms(typed).findFirst().filter(one -> !isSetting(typed)).orElse(typed);
    if (key.equals(CommonSettings.FLUSH.key())) {
      return "; set -p flush to " + KeyHints.FLUSH_VALUES;
    }
    Optional<String> ofRun =
        new KeyNames().add("", Experiments.runKeys()).find(key).map(KeyNames.Match::key);
    if (ofRun.isPresent() && !isSetting(key)) {
      String meant = ofRun.get();
      return parameters(all).containsKey(meant) || JmhOptions.runKeys().anyMatch(meant::equals)
          ? "; did you mean " + meant + "?"
          : "; " + options.advice(meant);
    }
    SharedKeys shared = new SharedKeys(Lab.backends(), values(options, "backend"));
    if (!isSetting(key) && shared.ofProducts(shared.spelling(key)).isEmpty()) {
      return Settings.suggestion(key, defaults().keySet());
    }
    String entries =
        options.explicit(typed).stream()
            .map(value -> key + "=" + (Secrets.isKey(key) ? "VALUE" : value))
            .collect(Collectors.joining(","));
    return "; for a backend's setting, write -p " + ShellWords.quoted("settings=" + entries);
  }

  private static boolean isSetting(String key) {
    return Lab.backends().stream().anyMatch(backend -> KeyNames.of(backend).find(key).isPresent());
  }

  private List<BenchmarkListEntry> matching(String regex) {
    try {
      Pattern pattern = Pattern.compile(regex);
      return all.stream().filter(entry -> pattern.matcher(entry.getUsername()).find()).toList();
    } catch (PatternSyntaxException e) {
      throw new ConfigException(
          regex + " is not a regular expression; part of a name is enough, as in Latency");
    }
  }

  private static Map<String, List<String>> parameters(List<BenchmarkListEntry> entries) {
    Map<String, List<String>> parameters = new TreeMap<>();
    for (BenchmarkListEntry entry : entries) {
      entry
          .getParams()
          .orElse(Map.of())
          .forEach((name, values) -> add(name, List.of(values), parameters));
    }
    return parameters;
  }

  /**
   * Adds a parameter's values to the map. A list parameter such as {@code backends} is split into
   * its elements, which are added under the corresponding ordinary parameter, such as {@code
   * backend}.
   */
  private static void add(String name, List<String> values, Map<String, List<String>> parameters) {
    String joined = JmhOptions.LISTS.get(name);
    parameters.merge(
        joined == null ? name : joined,
        joined == null ? values : ForkCells.split(values.get(0)),
        (some, more) -> Stream.concat(some.stream(), more.stream()).distinct().toList());
  }

  static boolean is(BenchmarkListEntry entry, Class<?> benchmark) {
    return entry.getUserClassQName().equals(benchmark.getName());
  }

  /** Whether each call of a benchmark is a whole trial. Otherwise JMH itself times the calls. */
  static boolean isTrial(BenchmarkListEntry entry) {
    return entry.getMode() == Mode.SingleShotTime;
  }

  static String name(BenchmarkListEntry entry) {
    return entry.getUserClassQName().replaceAll(".*\\.", "");
  }
}
