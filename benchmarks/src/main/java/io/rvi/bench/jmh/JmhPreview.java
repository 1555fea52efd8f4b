package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.input.ShellWords;
import io.rvi.bench.internal.stored.meaning.CitingRule;
import io.rvi.bench.lab.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Describes a JMH command for {@code rvi plan}: its duration, what can be cited, and its forks. */
final class JmhPreview {
  private final JmhOptions options;
  private final Selection selection;
  private final boolean hasParity;
  private final List<Combination> combinations;
  private final List<String> obstacles = new ArrayList<>();
  private final List<ArgumentEdit> remedies = new ArrayList<>();

  JmhPreview(JmhOptions options, Selection selection, boolean hasParity) {
    this.hasParity = hasParity;
    this.options = options;
    this.selection = selection;
    this.combinations = Combinations.of(options, selection);
    checkForks();
    checkTopology();
    checkWarmUp();
  }

  /**
   * Returns the lines to print.
   *
   * @param program the start of a suggested command, up to the arguments
   */
  List<String> lines(String program, List<String> typed, Map<String, String> environment)
      throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(
        "This command takes "
            + JmhProgress.about(ExpectedTime.of(options, selection))
            + " on an idle two-core machine.");
    if (!hasParity) {
      lines.add("It will end as DEGRADED, because the backends' settings differ.");
    } else if (obstacles.isEmpty()) {
      lines.add("Its results can be cited if it ends as VALID.");
    }
    if (!obstacles.isEmpty()) {
      if (selection.entries().stream().anyMatch(entry -> is(entry, FailuresTolerated.class))) {
        lines.add("Its counts of failures survived can be cited.");
      }
      lines.add("Its times cannot be cited, because " + String.join(" and ", obstacles) + ".");
      List<String> citable = typed;
      for (ArgumentEdit remedy : remedies) {
        citable = remedy.apply(citable);
      }
      lines.add(
          ExpectedTime.ofSuggestion(citable, environment)
              .map(time -> "Citable times take " + JmhProgress.about(time) + ":")
              .orElse("Citable times need this command:"));
      lines.add(
          program + citable.stream().map(ShellWords::quoted).collect(Collectors.joining(" ")));
    }
    lines.add("");
    combinations.forEach(one -> lines.add(describe(one)));
    return lines;
  }

  private String describe(Combination one) {
    return Figures.count(ExpectedTime.forks(options, one), "fork", "forks")
        + (" of " + one.name() + ": ")
        + one.cells().stream().map(Cell::name).collect(Collectors.joining(", "));
  }

  private void checkForks() {
    int needed = selection.entries().stream().mapToInt(this::forksNeeded).max().orElseThrow();
    if (selection.entries().stream()
        .anyMatch(
            entry ->
                Combinations.of(options, entry).stream()
                    .anyMatch(one -> one.forks() < forksNeeded(entry)))) {
      obstacles.add("it has fewer than " + needed + " forks");
      remedies.add(ArgumentEdit.ofOptions("f", "-f", Integer.toString(needed)));
    }
  }

  /** Each iteration of {@link Failover} is a measurement. Elsewhere, only a fork is. */
  private int forksNeeded(BenchmarkListEntry entry) {
    long perFork =
        is(entry, Failover.class)
            ? options.getMeasurementIterations().orElse(entry.getMeasurementIterations().orElse(1))
            : 1;
    return IntStream.rangeClosed(1, CitingRule.MEASUREMENTS_MIN)
        .filter(forks -> CitingRule.isEnough(forks * perFork, forks))
        .findFirst()
        .orElse(CitingRule.MEASUREMENTS_MIN);
  }

  private void checkTopology() {
    if (combinations.stream().anyMatch(one -> one.cells().get(0).topology() == Topology.EMBEDDED)) {
      obstacles.add("its nodes share one JVM");
      remedies.add(ArgumentEdit.ofParameter("topology", "processes"));
    }
  }

  private void checkWarmUp() {
    if (!Habits.measuresColdJvms(options, selection)) {
      return;
    }
    obstacles.add("its JVMs are cold");
    remedies.add(ArgumentEdit.ofOptions("wi|w"));
    if (selection.defaults().containsKey("warmUpSeconds")) {
      remedies.add(ArgumentEdit.ofParameter("warmUpSeconds", "" + JmhWarmUp.AUTOMATIC));
    }
    if (selection.defaults().containsKey("warmUpMaxSeconds")) {
      remedies.add(ArgumentEdit.ofParameter("warmUpMaxSeconds", "" + JmhWarmUp.MAX_SECONDS));
    }
  }

  private static boolean is(BenchmarkListEntry entry, Class<?> benchmark) {
    return entry.getUserClassQName().equals(benchmark.getName());
  }
}
