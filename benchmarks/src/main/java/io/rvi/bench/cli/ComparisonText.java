package io.rvi.bench.cli;

import static io.rvi.bench.report.TextTable.Align.LEFT;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.compare.BundlePair.Row;
import io.rvi.bench.compare.Difference;
import io.rvi.bench.compare.Judgement;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.figure.UnitScale;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.MarkdownRenderer;
import io.rvi.bench.render.Table;
import io.rvi.bench.report.TextTable;
import io.rvi.bench.stats.Comparison;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text that {@code compare} prints. */
final class ComparisonText {
  static final String NOTHING_SHARED =
      "The bundles share no measurement. Run the same experiment with the same replicas, flush and"
          + " recordBytes in both, or compare two result ids.";

  private static final String FORKS = CitingRule.MEASUREMENTS_MIN + " forks or repetitions";

  private static final String ORDER = "largest relative change first:";

  /** The height of a 24-line terminal, minus one line for the prompt. */
  private static final int SCREEN_LINES = 23;

  private static final int CONDITIONS_MAX = 5;

  /**
   * Matches differences in the workload. Result ids do not show the workload, so these differences
   * are listed first and are never omitted.
   */
  private static final Pattern WORKLOAD = Pattern.compile("partitions|producers|consumers");

  /**
   * Matches differences in the conditions, other than the workload, that are most likely to explain
   * a changed figure. They are listed after the workload and the settings that a run chose.
   */
  private static final Pattern MAIN_CONDITION =
      Pattern.compile(
          "ratePerSecond|outageRatePerSecond|failureDetection|roundTrip|topology|warmupMax"
              + "|optimizingCompiler|compileThresholdPercent"
              + "|machine/processor.*|(backendPath|disk|plan)/.*");

  /** Matches the metrics that describe the sample size rather than a backend's behaviour. */
  private static final Pattern SAMPLE_SIZE =
      Pattern.compile("(.*\\.)?(trials|acked|checked|max95)");

  private final Compared compared;
  private final ComparedSide first;
  private final ComparedSide second;

  ComparisonText(Compared compared) throws BundleException {
    this.compared = compared;
    this.first = new ComparedSide(compared.a());
    this.second = new ComparedSide(compared.b());
  }

  List<String> all() {
    List<String> lines = heading(Integer.MAX_VALUE);
    lines.addAll(table(everyRow()));
    lines.addAll(footnotes(everyRow(), true));
    return lines;
  }

  private BeforeAndAfter mainTable() {
    List<Row> matched =
        switch (compared.match()) {
          case IDS -> compared.rows();
          case COUNTERPARTS -> compared.counterparts();
          case NAMED, NONE -> List.of();
        };
    return new BeforeAndAfter(compared.pair(), matched, first, second);
  }

  /** Returns a table that can stand alone in a document, with the conditions of both runs. */
  String markdown(boolean hasEveryFigure) {
    BeforeAndAfter main = mainTable();
    List<Block> blocks = new ArrayList<>();
    List<String> notes = new ArrayList<>(remark());
    if (hasEveryFigure || main.rows().isEmpty()) {
      List<Row> rows = hasEveryFigure ? everyRow() : rankedForDisplay();
      if (!rows.isEmpty()) {
        blocks.add(byId(rows));
      }
      notes.addAll(footnotes(rows, true));
    } else {
      blocks.add(main.table());
      notes.addAll(main.cautions());
      notes.addAll(footnotes(main.rows(), false));
    }
    notes.forEach(note -> blocks.add(new Block.Paragraph(note)));
    blocks.add(
        new Block.Paragraph(
            ("A is " + BundleText.key(compared.a()) + ". " + first.conditions()).strip()));
    blocks.add(
        new Block.Paragraph(
            ("B is " + BundleText.key(compared.b()) + ". " + second.conditions()).strip()));
    int conditionsMax = hasEveryFigure ? Integer.MAX_VALUE : CONDITIONS_MAX;
    if (!compared.differences().isEmpty()) {
      blocks.add(new Block.Paragraph(differencesTitle(conditionsMax, "")));
      blocks.add(Block.Items.of(differences(conditionsMax)));
    }
    return MarkdownRenderer.fragment(blocks);
  }

  private Table byId(List<Row> rows) {
    return new Table(
        "",
        List.of(
            Table.Heading.text("Figure"),
            Table.Heading.number("A"),
            Table.Heading.number("B"),
            Table.Heading.text("B/A")),
        rows.stream()
            .map(
                row ->
                    Stream.of(name(row), first.text(row.a()), second.text(row.b()), ratio(row, "")))
            .map(cells -> new Table.Row("", cells.map(Table.Cell::of).toList()))
            .toList());
  }

  /** Returns the main table, or the largest changes if the main tables share no figure. */
  List<String> screen(int columns) {
    BeforeAndAfter main = mainTable();
    if (main.rows().isEmpty()) {
      return largestChanges(columns);
    }
    List<String> lines = heading(CONDITIONS_MAX);
    lines.add("");
    lines.addAll(main.text());
    lines.addAll(main.cautions());
    lines.addAll(footnotes(main.rows(), false));
    lines.add("--all lists every figure, including those that only one run has.");
    return lines;
  }

  /** Lists as many of the largest changes as fit on one screen after line wrapping. */
  private List<String> largestChanges(int columns) {
    List<Row> ranked = rankedForDisplay();
    int total = everyRow().size();
    for (int shown = Math.min(ranked.size(), SCREEN_LINES); ; shown--) {
      List<String> lines = heading(CONDITIONS_MAX);
      switch (compared.match()) {
        case IDS -> lines.add(shown + " of " + ranked.size() + " shared results, " + ORDER);
        case COUNTERPARTS -> lines.add(shown + " of " + ranked.size() + " counterparts, " + ORDER);
        case NAMED, NONE -> {}
      }
      lines.addAll(table(ranked.subList(0, shown)));
      lines.addAll(footnotes(ranked.subList(0, shown), true));
      if (shown < total) {
        lines.add("--all lists the other " + (total - shown) + " figures.");
      }
      int height = lines.stream().mapToInt(line -> 1 + (line.length() - 1) / columns).sum();
      if (height <= SCREEN_LINES || shown <= 1) {
        return lines;
      }
    }
  }

  /**
   * Returns all rows, starting with those that are ranked by the size of their change. A figure
   * that was paired with another backend's figure is not also listed as missing from the other
   * bundle.
   */
  private List<Row> everyRow() {
    Set<FigureId> paired =
        compared.counterparts().stream()
            .flatMap(row -> Stream.of(row.id(), secondId(row)))
            .collect(Collectors.toSet());
    return Stream.of(
            ranked().stream(),
            compared.counterparts().stream(),
            compared.rows().stream().filter(row -> !paired.contains(row.id())))
        .flatMap(rows -> rows)
        .distinct()
        .toList();
  }

  private List<String> heading(int conditionsMax) {
    List<String> lines =
        new ArrayList<>(List.of("A: " + name(compared.a()), "B: " + name(compared.b())));
    if (!compared.differences().isEmpty()) {
      lines.add(differencesTitle(conditionsMax, "; see --all"));
    }
    differences(conditionsMax).forEach(one -> lines.add("  " + one));
    lines.addAll(remark());
    return lines;
  }

  private String differencesTitle(int conditionsMax, String hint) {
    int count = compared.differences().size();
    String part = count > conditionsMax ? " (" + conditionsMax + " of " + count + hint + ")" : "";
    return "Conditions that differ and may affect the ratios" + part + ":";
  }

  private List<String> differences(int conditionsMax) {
    return compared.differences().stream()
        .sorted(
            Comparator.comparing((Difference one) -> !WORKLOAD.matcher(one.name()).matches())
                .thenComparing(one -> !(one.isChosen() && one.isShared()))
                .thenComparing(one -> !MAIN_CONDITION.matcher(one.name()).matches())
                .thenComparing(one -> !one.isShared()))
        .limit(conditionsMax)
        .map(Difference::text)
        .toList();
  }

  /** The notes say what concerns the compared figures, so the bundle's validity is left out. */
  private static String name(Bundle bundle) {
    return bundle.id() + "  " + BundleText.key(bundle);
  }

  /** Gives the warnings, and explains the daggers and the missing verdicts, of some rows. */
  private List<String> footnotes(List<Row> rows, boolean showsEveryValue) {
    Map<Boolean, List<Set<Uncitable>>> byAbsence =
        rows.stream()
            .flatMap(row -> Stream.of(first.against(row.a()), second.against(row.b())))
            .collect(
                Collectors.partitioningBy(
                    own -> !showsEveryValue && own.stream().anyMatch(Uncitable::withholds)));
    String leftOut =
        explained(
            byAbsence.getOrDefault(true, List.of()).stream()
                .flatMap(Set::stream)
                .filter(Uncitable::withholds));
    String uncitable =
        explained(byAbsence.getOrDefault(false, List.of()).stream().flatMap(Set::stream));
    Set<Judgement> judgements =
        rows.stream()
            .filter(row -> showsEveryValue || !isWithheld(row))
            .map(compared.pair()::judge)
            .collect(Collectors.toSet());

    List<String> notes = new ArrayList<>();
    notes.addAll(
        first.warnings("A", rows.stream().flatMap(row -> Stream.ofNullable(row.a())).toList()));
    notes.addAll(
        second.warnings("B", rows.stream().flatMap(row -> Stream.ofNullable(row.b())).toList()));
    if (!leftOut.isEmpty()) {
      notes.add("Left out: " + leftOut + ".");
    }
    if (!uncitable.isEmpty()) {
      notes.add("† Not citable: " + uncitable + ".");
    }
    if (judgements.stream()
        .anyMatch(
            one ->
                one instanceof Judgement.Found found
                    && found.verdict() == Comparison.Verdict.INCONCLUSIVE)) {
      notes.add("Inconclusive: the 95% interval neither shows nor rules out a change of over 10%.");
    }
    if (compared.differences().size() > 1
        && judgements.stream().anyMatch(Judgement.Found.class::isInstance)) {
      notes.add("A verdict does not say which of the differing conditions caused a change.");
    }
    if (judgements.contains(Judgement.Missing.FEW_FORKS)) {
      notes.add("A verdict needs " + FORKS + " on each side.");
    }
    if (judgements.contains(Judgement.Missing.NO_FORK_VALUES)) {
      notes.add(
          "A verdict needs a value from each fork or repetition, which a pooled p99 or a missed"
              + " rate does not give.");
    }
    if (judgements.contains(Judgement.Missing.OTHER_KIND)) {
      notes.add("Only latencies and throughputs that are stored for each fork get a verdict.");
    }
    return notes;
  }

  private static String explained(Stream<Uncitable> reasons) {
    return reasons
        .distinct()
        .sorted()
        .map(Uncitable::explanation)
        .collect(Collectors.joining("; "));
  }

  private boolean isWithheld(Row row) {
    return first.withholds(row.a()) || second.withholds(row.b());
  }

  private List<String> remark() {
    return switch (compared.match()) {
      case IDS -> List.of();
      case COUNTERPARTS ->
          List.of(
              "The bundles share no measurement, so cells of different backends are compared.",
              "These ratios are unpaired; for paired ones, measure both backends in one run.");
      case NAMED -> List.of("This ratio is unpaired; a run's report has its paired ratios.");
      case NONE -> List.of(NOTHING_SHARED);
    };
  }

  /** Leaves out the withheld figures, unless the user named them by their ids. */
  private List<Row> rankedForDisplay() {
    return ranked().stream()
        .filter(row -> compared.match() == Compared.Match.NAMED || !isWithheld(row))
        .toList();
  }

  private List<Row> ranked() {
    return switch (compared.match()) {
      case IDS -> ranked(compared.rows());
      case COUNTERPARTS -> ranked(compared.counterparts());
      case NAMED -> compared.rows();
      case NONE -> List.of();
    };
  }

  /**
   * Sorts rows by the size of their change, largest first. Figures of single trials are left out,
   * because trials of two runs share an id only by chance.
   */
  private static List<Row> ranked(List<Row> rows) {
    return rows.stream()
        .filter(row -> !Double.isNaN(value(row.a())) && !Double.isNaN(value(row.b())))
        .filter(
            row -> !row.id().isSingleTrial() && !SAMPLE_SIZE.matcher(row.id().metric()).matches())
        .sorted(Comparator.comparingDouble(ComparisonText::change).reversed())
        .toList();
  }

  /**
   * Returns the size of a change, for ranking. Halving ranks the same as doubling, and a change
   * from or to zero ranks above any ratio. Figures with incompatible units rank last.
   */
  private static double change(Row row) {
    OptionalDouble factor = factor(row);
    if (factor.isEmpty()) {
      return -1;
    }
    double from = value(row.a());
    double to = value(row.b()) * factor.getAsDouble();
    return from == to ? 0 : Math.abs(to - from) / (Math.abs(from) + Math.abs(to));
  }

  /**
   * Returns the factor that converts the second figure to the unit of the first, or empty if there
   * is no conversion.
   */
  private static OptionalDouble factor(Row row) {
    CitedFigure a = row.a();
    CitedFigure b = row.b();
    return a == null || b == null ? OptionalDouble.of(1) : UnitScale.factor(b.unit(), a.unit());
  }

  private static double value(@Nullable CitedFigure figure) {
    return figure == null ? Double.NaN : Objects.requireNonNullElse(figure.value(), Double.NaN);
  }

  private List<String> table(List<Row> rows) {
    TextTable table = new TextTable(Collections.nCopies(4, LEFT));
    for (Row row : rows) {
      table.add(
          List.of(
              name(row),
              "A " + first.text(row.a()),
              "B " + second.text(row.b()),
              ratio(row, "B/A ")));
    }
    return table.lines();
  }

  private String ratio(Row row, String label) {
    Double ratio = row.ratio();
    String without = factor(row).isEmpty() ? "units differ" : "";
    return (ratio == null ? without : label + String.format(Locale.ROOT, "%.3f", ratio))
        + verdict(compared.pair().judge(row));
  }

  /**
   * Returns the first figure's id, followed by as much of the second figure's id as is needed to
   * tell them apart.
   */
  private static String name(Row row) {
    FigureId id = row.id();
    FigureId other = secondId(row);
    if (id.equals(other)) {
      return id.toString();
    }
    boolean differsInCell = other.equals(new FigureId(id.experiment(), other.cell(), id.metric()));
    return id + " against " + (differsInCell ? other.cell() : other.toString());
  }

  private static FigureId secondId(Row row) {
    CitedFigure b = row.b();
    return b == null ? row.id() : b.id();
  }

  /**
   * Formats a verdict such as {@code [1.152, 1.243] B is slower}. Returns an empty string if there
   * is no comparison.
   */
  private static String verdict(Judgement judgement) {
    return judgement instanceof Judgement.Found found
        ? String.format(
            Locale.ROOT,
            " [%.3f, %.3f] %s%s",
            found.comparison().ratio().low(),
            found.comparison().ratio().high(),
            found.verdict() == Comparison.Verdict.INCONCLUSIVE ? "" : "B is ",
            word(found))
        : "";
  }

  static String word(Judgement.Found found) {
    return found.verdict().name().toLowerCase(Locale.ROOT);
  }
}
