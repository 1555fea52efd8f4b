package io.rvi.bench.internal.experiments.jmh.analysis;

import io.rvi.bench.lab.Topology;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.document.Block;
import io.rvi.bench.report.internal.document.Block.Paragraph;
import io.rvi.bench.report.internal.document.Table;
import io.rvi.bench.report.internal.document.TextRenderer;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table with a row for each replica count and the backends side by side.
 *
 * @param scores those of one benchmark that differ only in backend and replica count
 * @param varied the command's other parameters that have several values, in words
 */
record ByReplicas(List<Score> scores, String varied) {

  static List<ByReplicas> of(JmhResults results) {
    Map<List<Object>, List<Score>> groups = new LinkedHashMap<>();
    for (Score score : results.scores()) {
      if (!score.main().heading().isEmpty()
          && (score.entry().combination().isPaired()
              || score.main().kind() == MainFigure.Kind.TOLERANCE)) {
        List<Object> key =
            List.of(score.entry().name(), score.cell().flush(), score.cell().recordBytes());
        groups.computeIfAbsent(key, absent -> new ArrayList<>()).add(score);
      }
    }
    return groups.values().stream()
        .map(group -> new ByReplicas(group, varied(results, group.get(0).entry().combination())))
        .toList();
  }

  private static String varied(JmhResults results, Combination combination) {
    return combination.params().entrySet().stream()
        .filter(one -> !Set.of("backend", "replicas").contains(one.getKey()))
        .filter(one -> results.varies(combination, one.getKey()))
        .map(one -> one.getKey() + "=" + one.getValue())
        .collect(Collectors.joining(", "));
  }

  boolean isLatency() {
    return scores.get(0).entry().combination().isPaired();
  }

  String title() {
    return ConditionsText.join(
        isLatency() ? "Append latency by replica count" : "Failures tolerated by replica count",
        varied);
  }

  List<String> lines(int width) {
    return TextRenderer.render(blocks(), width).stream().filter(line -> !line.isBlank()).toList();
  }

  List<Block> blocks() {
    List<Block> blocks = new ArrayList<>(List.of(new Paragraph(title()), table()));
    notes().forEach(note -> blocks.add(new Paragraph(note)));
    return blocks;
  }

  private Table table() {
    List<String> columns =
        scores.stream()
            .sorted(
                Comparator.comparingInt(ByReplicas::position).thenComparing(ByReplicas::heading))
            .map(ByReplicas::heading)
            .distinct()
            .toList();
    List<Table.Row> rows = new ArrayList<>();
    for (int count :
        scores.stream().map(one -> one.cell().replicas()).distinct().sorted().toList()) {
      Stream<Table.Cell> first = Stream.of(Table.Cell.of(Integer.toString(count)));
      Stream<Table.Cell> others = columns.stream().map(column -> cell(count, column));
      rows.add(new Table.Row("", "", Stream.concat(first, others).toList()));
    }
    return new Table(
        "",
        Stream.concat(Stream.of("replicas"), columns.stream())
            .map(title -> new Table.Heading(title, true, 0))
            .toList(),
        rows);
  }

  /** Ratios come last. */
  private static int position(Score score) {
    int index = MainFigure.SECONDARY.indexOf(score.main());
    return index < 0 ? Integer.MAX_VALUE : index;
  }

  private static String heading(Score score) {
    return String.format(Locale.ROOT, score.main().heading(), score.cell().backend());
  }

  private Table.Cell cell(int replicas, String column) {
    return scores.stream()
        .filter(one -> one.cell().replicas() == replicas && heading(one).equals(column))
        .findFirst()
        .map(one -> Table.Cell.of(text(one), one.cited().id()))
        .orElse(Table.Cell.of("n/a"));
  }

  private String text(Score score) {
    CitedFigure cited = score.cited();
    if (!isLatency()) {
      return cited.value() == null ? cited.note() : cited.bareText();
    }
    return score.figure().briefText()
        + (Figures.hasInterval(cited) ? " (" + cited.shortInterval() + ")" : "");
  }

  private List<String> notes() {
    Score first = scores.get(0);
    if (!isLatency()) {
      return List.of(
          "Writes resume after this many crashes; acknowledged records survive this many disk losses.");
    }
    int forks = first.entry().forks();
    List<String> notes = new ArrayList<>();
    notes.add(
        ConditionsText.join(
                first.entry().combination().params().get("ratePerSecond") + " appends/s",
                first.cell().topology() == Topology.EMBEDDED
                    ? "all nodes in one JVM (not citable)"
                    : "",
                Figures.count(forks, "fork", "forks"))
            + (forks < JmhEntry.FORKS_FOR_INTERVAL
                ? "; intervals need -f " + JmhEntry.FORKS_FOR_INTERVAL + "."
                : "; means with 95% intervals."));
    if (scores.stream().noneMatch(one -> one.main().equals(MainFigure.P99))) {
      notes.add("Too few appends for a p99; raise -p seconds.");
    }
    Mark.legend(scores.stream().flatMap(one -> one.figure().marks().stream()))
        .ifPresent(notes::add);
    return notes;
  }
}
