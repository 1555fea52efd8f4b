package io.rvi.bench.jmh;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.internal.cell.BackendSupport;
import io.rvi.bench.internal.experiments.jmh.Combination;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.input.ShellWords;
import io.rvi.bench.internal.stored.meaning.CitingRule;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.stats.SampleSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Describes a JMH command for {@code rvi plan}: its duration, what can be cited, and its forks. */
final class JmhPreview {
  private static final String SECONDS = "seconds";

  /** Four seconds give each load eight turns, so that one disturbed turn moves no median. */
  private static final int SECONDS_MIN = 4;

  private final JmhOptions options;
  private final Selection selection;
  private final boolean writesBundle;
  private final List<Combination> combinations;
  private final List<String> obstacles = new ArrayList<>();
  private final List<ArgumentEdit> remedies = new ArrayList<>();

  JmhPreview(JmhOptions options, Selection selection, boolean writesBundle) {
    this.writesBundle = writesBundle;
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
  List<String> lines(
      boolean hasParity, String program, List<String> typed, Map<String, String> environment)
      throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("This command takes " + ExpectedTime.of(options, selection).explained());
    if (!hasParity) {
      lines.add("It will end as DEGRADED, because the backends' settings differ.");
    } else if (obstacles.isEmpty()) {
      lines.add("Its results can be cited if it ends as VALID.");
    }
    lines.addAll(shorterLoads(program, typed, environment));
    if (!obstacles.isEmpty()) {
      if (selection.entries().stream().anyMatch(entry -> is(entry, FailuresTolerated.class))) {
        lines.add("Its counts of failures survived can be cited.");
      }
      lines.add("Its times cannot be cited, because " + String.join(" and ", obstacles) + ".");
    }
    if (!obstacles.isEmpty() && combinations.stream().noneMatch(JmhPreview::needsOneJvm)) {
      List<String> citable = shortestLoads().map(edit -> edit.apply(typed)).orElse(typed);
      for (ArgumentEdit remedy : remedies) {
        citable = remedy.apply(citable);
      }
      lines.add(
          ExpectedTime.ofSuggestion(citable, environment)
              .map(time -> "Citable times take " + time.text() + ":")
              .orElse("Citable times need this command:"));
      lines.add(command(program, citable));
    }
    lines.add("");
    combinations.forEach(one -> lines.add(describe(one)));
    return lines;
  }

  /** Offers shorter loads if the command is citable and would stay so, and otherwise nothing. */
  List<String> shorterLoads(String program, List<String> typed, Map<String, String> environment)
      throws IOException {
    Optional<List<String>> shorter = shortestLoads().map(edit -> edit.apply(typed));
    if (!obstacles.isEmpty() || shorter.isEmpty()) {
      return List.of();
    }
    return List.of(
        ExpectedTime.ofSuggestion(shorter.get(), environment)
            .map(time -> "A citable median, p99 and ratio take only " + time.text() + ":")
            .orElse("A citable median, p99 and ratio take less time with:"),
        command(program, shorter.get()));
  }

  /**
   * Shortens the default loads of {@link LatencyByReplicas} until all forks together have just
   * enough appends for a p99. A length that the user has chosen stays. Only a bundle pools the
   * forks' appends, and only if each fork ran one trial.
   */
  private Optional<ArgumentEdit> shortestLoads() {
    boolean isPooled =
        writesBundle
            && options.getMeasurementIterations().orElse(1) == 1
            && options.getMeasurementBatchSize().orElse(1) == 1
            && options.getWarmupIterations().orElse(0) == 0
            && options.getWarmupForkCount().orElse(0) == 0;
    if (!isPooled
        || options.getParameter(SECONDS).hasValue()
        || !combinations.stream().allMatch(Combination::isPaired)) {
      return Optional.empty();
    }
    return IntStream.range(SECONDS_MIN, ExpectedTime.number(combinations.get(0), SECONDS))
        .filter(seconds -> combinations.stream().allMatch(one -> carriesP99(one, seconds)))
        .mapToObj(seconds -> ArgumentEdit.ofParameter(SECONDS, Integer.toString(seconds)))
        .findFirst();
  }

  private static boolean carriesP99(Combination one, int seconds) {
    int rate = ExpectedTime.number(one, "ratePerSecond");
    int rounds = LatencyByReplicas.rounds(rate, seconds);
    // A slice holds a whole number of appends.
    long perFork = (long) rate * seconds / rounds * rounds;
    return SampleSize.carries(0.99, perFork * Math.max(one.forks(), CitingRule.MEASUREMENTS_MIN));
  }

  private static String command(String program, List<String> arguments) {
    return program + arguments.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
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

  private static boolean needsOneJvm(Combination one) {
    return one.cells().stream()
        .anyMatch(cell -> BackendSupport.of(cell.backend()).lacks(Topology.PROCESSES).isPresent());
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
