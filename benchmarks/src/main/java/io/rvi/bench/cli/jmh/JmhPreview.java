package io.rvi.bench.cli.jmh;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.experiment.jmh.Combination;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.jmh.Failover;
import io.rvi.bench.jmh.FailuresTolerated;
import io.rvi.bench.jmh.JmhWarmUp;
import io.rvi.bench.jmh.LatencyByReplicas;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.BackendSupport;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.run.Agenda;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.openjdk.jmh.runner.BenchmarkListEntry;

/** Describes a JMH command before it runs: its duration, what can be cited, and its forks. */
final class JmhPreview {
  private final PlannedCommand planned;
  private final JmhOptions options;
  private final TypedCommand typed;
  private final List<Combination> combinations;
  private final List<String> obstacles = new ArrayList<>();
  private final List<ArgumentEdit> remedies = new ArrayList<>();

  JmhPreview(PlannedCommand planned, TypedCommand typed) {
    this.planned = planned;
    this.options = planned.options();
    this.typed = typed;
    this.combinations = planned.combinations();
    checkForks();
    checkTopology();
    checkWarmUp();
    checkIterations();
  }

  /** Returns what {@code rvi plan} prints. */
  List<String> lines(boolean hasParity) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("This command takes " + planned.agenda().range().explained());
    if (!hasParity) {
      lines.add("It will end as DEGRADED, because the backends' settings differ.");
    } else if (obstacles.isEmpty()) {
      lines.add("Its results can be cited if it ends as VALID.");
    }
    lines.addAll(untilDecided());
    lines.addAll(shorterLoads());
    if (!obstacles.isEmpty()) {
      if (planned.selection().entries().stream()
          .anyMatch(entry -> Selection.is(entry, FailuresTolerated.class))) {
        lines.add("Its counts of failures survived can be cited.");
      }
      lines.add("Its times cannot be cited, because " + String.join(" and ", obstacles) + ".");
    }
    if (!obstacles.isEmpty() && combinations.stream().noneMatch(JmhPreview::needsOneJvm)) {
      TypedCommand citable = typed;
      for (ArgumentEdit remedy : remedies) {
        citable = citable.with(remedy);
      }
      citable =
          citable.plan().flatMap(JmhPreview::shortestLoads).map(citable::with).orElse(citable);
      lines.add(
          citable
              .range()
              .map(time -> "Citable times take " + time.text() + ":")
              .orElse("Citable times need this command:"));
      lines.add(citable.text());
    }
    lines.add("");
    planned.agenda().items().forEach(item -> lines.add(describe(item)));
    return lines;
  }

  /** Returns what a command prints before its first fork: its duration, and a quicker command. */
  List<String> announcement() throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add(duration(planned));
    List<String> shorter = shorterLoads();
    lines.addAll(shorter.isEmpty() ? firstLook() : shorter);
    return lines;
  }

  static String duration(PlannedCommand planned) {
    return "Expected duration: " + planned.agenda().range().explained();
  }

  private List<String> untilDecided() {
    return combinations.stream()
        .filter(one -> options.p99Limit().isPresent() && one.number(ShortestLoads.EXTRA) > 0)
        .map(
            one ->
                "Each fork measures each design for %d s, and spends up to %d s more on those whose p99 is undecided."
                    .formatted(one.number(ShortestLoads.SECONDS), one.number(ShortestLoads.EXTRA)))
        .distinct()
        .toList();
  }

  private List<String> firstLook() throws IOException {
    return QuickerCommand.than(typed, planned.agenda().range())
        .map(
            quicker ->
                List.of(
                    "For a first look in " + quicker.expected().text() + ", use:",
                    quicker.command().text()))
        .orElse(List.of());
  }

  /** Offers shorter loads if the command is citable and would stay so, and otherwise nothing. */
  private List<String> shorterLoads() throws IOException {
    Optional<ArgumentEdit> withSameForks = shortestLoads(planned);
    if (!obstacles.isEmpty() || withSameForks.isEmpty()) {
      return List.of();
    }
    String fewest = Integer.toString(ShortestLoads.forksNeeded(options));
    TypedCommand forked =
        options.getForkCount().hasValue()
            ? typed
            : typed.with(ArgumentEdit.ofOptions("f", "-f", fewest));
    TypedCommand shorter =
        forked
            .plan()
            .flatMap(JmhPreview::shortestLoads)
            .map(forked::with)
            .orElse(typed.with(withSameForks.get()));
    return List.of(
        shorter
            .range()
            .map(time -> "A citable median, p99 and ratio take only " + time.text() + ":")
            .orElse("A citable median, p99 and ratio take less time with:"),
        shorter.text());
  }

  /** Shortens the default loads of {@link LatencyByReplicas} as far as a pooled p99 allows. */
  private static Optional<ArgumentEdit> shortestLoads(PlannedCommand command) {
    JmhOptions options = command.options();
    List<Combination> combinations = command.combinations();
    if (!ShortestLoads.poolsForks(options)
        || !combinations.stream().allMatch(Combination::isPaired)) {
      return Optional.empty();
    }
    return ShortestLoads.seconds(options, combinations).stream()
        .filter(seconds -> seconds < combinations.get(0).number(ShortestLoads.SECONDS))
        .mapToObj(seconds -> ArgumentEdit.ofParameter(ShortestLoads.SECONDS, "" + seconds))
        .findFirst();
  }

  private static String describe(Agenda.Item<Combination> item) {
    return Figures.count(item.count(), "fork", "forks")
        + (" of " + item.trial().name() + ": ")
        + item.trial().measuredCells().stream().map(Cell::name).collect(Collectors.joining(", "));
  }

  private void checkForks() {
    int needed =
        planned.selection().entries().stream()
            .filter(entry -> !options.isDefault() || Selection.is(entry, LatencyByReplicas.class))
            .mapToInt(this::forksNeeded)
            .max()
            .orElseThrow();
    if (planned.selection().entries().stream().anyMatch(this::lacksForks)) {
      obstacles.add("it has fewer than " + needed + " forks");
      remedies.add(ArgumentEdit.ofOptions("f", "-f", Integer.toString(needed)));
    }
  }

  private boolean lacksForks(BenchmarkListEntry entry) {
    // The default benchmarks show only the counts of their failure trials.
    return combinations.stream()
        .filter(one -> one.isPaired() || !options.isDefault())
        .anyMatch(
            one -> one.benchmark().equals(entry.getUsername()) && one.forks() < forksNeeded(entry));
  }

  /** Each iteration of {@link Failover} is a measurement, as is each period of a paired fork. */
  private int forksNeeded(BenchmarkListEntry entry) {
    if (Selection.is(entry, LatencyByReplicas.class)) {
      return ShortestLoads.forksNeeded(options);
    }
    return CitingRule.clustersNeeded(
        Selection.is(entry, Failover.class) ? options.measuredIterations(entry) : 1);
  }

  /** Further iterations of a trial add no fork, so the shortest citable command has none. */
  private void checkIterations() {
    if (planned.selection().entries().stream()
        .allMatch(OptionAdvice::startsClusterInEachIteration)) {
      remedies.add(0, ArgumentEdit.ofOptions("wi|w|i|r"));
    } else if (planned.selection().entries().stream()
        .anyMatch(OptionAdvice::startsClusterInEachIteration)) {
      remedies.add(0, ArgumentEdit.ofOptions("wi"));
    }
  }

  private void checkTopology() {
    if (combinations.stream().anyMatch(one -> one.cells().get(0).topology() == Topology.EMBEDDED)) {
      obstacles.add("its nodes share one JVM");
      remedies.add(
          ArgumentEdit.ofParameter(
              "topology",
              combinations.stream().anyMatch(Combination::isPaired) ? "shared" : "processes"));
    }
  }

  private static boolean needsOneJvm(Combination one) {
    return one.cells().stream()
        .anyMatch(cell -> BackendSupport.of(cell.backend()).lacks(Topology.PROCESSES).isPresent());
  }

  private void checkWarmUp() {
    if (!planned.measuresColdJvms()) {
      return;
    }
    obstacles.add("its JVMs are cold");
    remedies.add(ArgumentEdit.ofOptions("wi|w"));
    if (planned.selection().defaults().containsKey("warmUpSeconds")) {
      remedies.add(ArgumentEdit.ofParameter("warmUpSeconds", "" + JmhWarmUp.AUTOMATIC));
    }
    if (planned.selection().defaults().containsKey("warmUpMaxSeconds")) {
      remedies.add(ArgumentEdit.ofParameter("warmUpMaxSeconds", "" + JmhWarmUp.MAX_SECONDS));
    }
  }
}
