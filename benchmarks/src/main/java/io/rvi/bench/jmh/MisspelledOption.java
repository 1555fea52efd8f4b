package io.rvi.bench.jmh;

import io.rvi.spi.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * Looks for an option {@code -p name=value} whose name no benchmark has, and for a benchmark that
 * does not exist. JMH itself ignores the former and measures the default, which then passes for
 * what was asked; and of several benchmarks it leaves out those that it does not find.
 */
final class MisspelledOption {
  private MisspelledOption() {}

  /**
   * The complaint about the first such option, or empty where all names are known.
   *
   * @param options JMH's options
   * @throws IOException when the list of benchmarks can't be read
   */
  static Optional<String> in(List<String> options) throws IOException {
    List<BenchmarkListEntry> all = all();
    Set<String> known = new TreeSet<>();
    all.forEach(entry -> known.addAll(entry.getParams().orElse(Map.of()).keySet()));
    for (int i = 0; i + 1 < options.size(); i++) {
      String name = options.get(i + 1).replaceAll("=.*", "").strip();
      if (options.get(i).equals("-p") && !known.contains(name)) {
        return Optional.of(
            "-p " + name + ": no benchmark has it" + Settings.suggestion(name, known));
      }
    }
    return benchmark(options, all);
  }

  /** A warning for each {@code -p} that only benchmarks outside the selection have. */
  static List<String> unused(JmhOptions options) throws IOException {
    Set<String> names = new TreeSet<>();
    Set<String> selected = new TreeSet<>();
    for (BenchmarkListEntry entry : all()) {
      Set<String> own = entry.getParams().orElse(Map.of()).keySet();
      names.addAll(own);
      if ((options.getIncludes().isEmpty() || matches(options.getIncludes(), entry))
          && !matches(options.getExcludes(), entry)) {
        selected.addAll(own);
      }
    }
    return names.stream()
        .filter(name -> !selected.contains(name) && !options.explicit(name).isEmpty())
        .map(
            name ->
                "-p " + name + ": not used by the selected benchmarks; -lp lists their parameters")
        .toList();
  }

  private static boolean matches(List<String> patterns, BenchmarkListEntry entry) {
    return patterns.stream()
        .anyMatch(pattern -> Pattern.compile(pattern).matcher(entry.getUsername()).find());
  }

  /** Whether JMH would run every benchmark there is, each with the given parameters. */
  static boolean namesNoBenchmark(List<String> options) {
    try {
      CommandLineOptions given = new CommandLineOptions(options.toArray(new String[0]));
      return given.getIncludes().isEmpty()
          && given.getExcludes().isEmpty()
          && !given.shouldHelp()
          && !given.shouldList()
          && !given.shouldListWithParams()
          && !given.shouldListProfilers()
          && !given.shouldListResultFormats();
    } catch (CommandLineOptionException e) {
      return false;
    }
  }

  private static Optional<String> benchmark(List<String> options, List<BenchmarkListEntry> all) {
    Set<String> classes =
        all.stream()
            .map(entry -> entry.getUsername().replaceAll(".*\\.(\\w+)\\.\\w+$", "$1"))
            .collect(Collectors.toCollection(TreeSet::new));
    try {
      for (String include : new CommandLineOptions(options.toArray(new String[0])).getIncludes()) {
        if (all.stream().noneMatch(entry -> matches(List.of(include), entry))) {
          return Optional.of(
              "no benchmark matches " + include + Settings.suggestion(include, classes));
        }
      }
      return Optional.empty();
    } catch (CommandLineOptionException e) {
      return Optional.empty(); // JMH says what is wrong with it.
    }
  }

  private static List<BenchmarkListEntry> all() throws IOException {
    try (InputStream in =
        MisspelledOption.class.getResourceAsStream(BenchmarkList.BENCHMARK_LIST)) {
      if (in == null) {
        throw new IOException("no " + BenchmarkList.BENCHMARK_LIST + " on the class path");
      }
      return BenchmarkList.readBenchmarkList(in);
    }
  }
}
