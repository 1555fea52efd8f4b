package io.rvi.bench.cli;

import io.rvi.bench.internal.stored.meaning.UnitScale;
import io.rvi.bench.report.BundleComparison.Row;
import io.rvi.bench.report.TextTable;
import io.rvi.bench.result.BundleException;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureBasis;
import io.rvi.bench.result.FigureId;
import io.rvi.bench.stats.Comparison;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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

  private static final String ORDER = "largest relative change first:";

  /** The height of a 24-line terminal, minus one line for the prompt. */
  private static final int SCREEN_LINES = 23;

  private static final int CONDITIONS_MAX = 5;

  /**
   * Matches differences in the workload. Result ids do not show the workload, so these differences
   * are listed first and are never omitted.
   */
  private static final Pattern WORKLOAD = Pattern.compile("(partitions|producers|consumers): .*");

  /**
   * Matches differences in the conditions, other than the workload, that are most likely to explain
   * a changed figure. These differences are listed after the workload differences.
   */
  private static final Pattern MAIN_CONDITION =
      Pattern.compile(
          "(ratePerSecond|outageRatePerSecond|failureDetection|linkDelay|topology|warmupMax"
              + "|optimizingCompiler|compileThresholdPercent"
              + "|machine/processor.*|(backendPath|disk|plan)/.*): .*");

  /** Matches the metrics that describe the sample size rather than a backend's behaviour. */
  private static final Pattern SAMPLE_SIZE =
      Pattern.compile("(.*\\.)?(trials|acked|checked|max95)");

  private final Compared compared;
  private final FigureBasis first;
  private final FigureBasis second;

  ComparisonText(Compared compared) throws BundleException {
    this.compared = compared;
    this.first = new FigureBasis(compared.a());
    this.second = new FigureBasis(compared.b());
  }

  List<String> all() {
    List<String> lines = heading(Integer.MAX_VALUE);
    lines.addAll(table(everyRow()));
    return lines;
  }

  /**
   * Returns one screen of output. It lists the largest changes, as many as fit after line wrapping.
   */
  List<String> screen(int columns) {
    List<Row> ranked = ranked();
    int total = everyRow().size();
    for (int shown = Math.min(ranked.size(), SCREEN_LINES); ; shown--) {
      List<String> lines = heading(CONDITIONS_MAX);
      switch (compared.match()) {
        case IDS -> lines.add(shown + " of " + ranked.size() + " shared results, " + ORDER);
        case COUNTERPARTS -> lines.add(shown + " of " + ranked.size() + " counterparts, " + ORDER);
        case NAMED, NONE -> {}
      }
      lines.addAll(table(ranked.subList(0, shown)));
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
        new ArrayList<>(
            List.of("A: " + BundleText.line(compared.a()), "B: " + BundleText.line(compared.b())));
    int count = compared.differences().size();
    if (count > 0) {
      String part =
          count > conditionsMax ? " (" + conditionsMax + " of " + count + "; see --all)" : "";
      lines.add("Conditions that differ and may affect the ratios" + part + ":");
    }
    compared.differences().stream()
        .sorted(
            Comparator.comparing((String line) -> !WORKLOAD.matcher(line).matches())
                .thenComparing(line -> !MAIN_CONDITION.matcher(line).matches()))
        .limit(conditionsMax)
        .forEach(line -> lines.add("  " + line));
    lines.addAll(remark());
    return lines;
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
    TextTable table = new TextTable(List.of(false, false, false, false));
    for (Row row : rows) {
      Double ratio = row.ratio();
      String without = factor(row).isEmpty() ? "units differ" : "";
      table.add(
          List.of(
              name(row),
              "A " + text(row.a(), first),
              "B " + text(row.b(), second),
              (ratio == null ? without : String.format(Locale.ROOT, "B/A %.3f", ratio))
                  + verdict(row.comparison())));
    }
    return table.lines();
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
  private static String verdict(@Nullable Comparison comparison) {
    return comparison == null
        ? ""
        : String.format(
            Locale.ROOT,
            " [%.3f, %.3f] %s%s",
            comparison.ratio().low(),
            comparison.ratio().high(),
            comparison.verdict() == Comparison.Verdict.INCONCLUSIVE ? "" : "B is ",
            word(comparison));
  }

  static String word(Comparison comparison) {
    return comparison.verdict().name().toLowerCase(Locale.ROOT);
  }

  private static String text(@Nullable CitedFigure figure, FigureBasis basis) {
    return figure == null ? "absent" : basis.text(figure);
  }
}
