package io.rvi.bench.cli;

import io.rvi.bench.report.BundleComparison;
import io.rvi.bench.report.BundleComparison.Row;
import io.rvi.bench.report.TextTable;
import io.rvi.bench.result.Bundle;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.stats.Comparison;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The text that {@code compare} prints. */
record ComparisonText(Bundle a, Bundle b, BundleComparison comparison) {
  /** A 24-line terminal, less the prompt. */
  private static final int SCREEN_LINES = 23;

  private static final int CONDITIONS_MAX = 5;

  /** Result ids do not show the workload, so these differences come first and are never cut. */
  private static final Pattern WORKLOAD = Pattern.compile("(partitions|producers|consumers): .*");

  /** The other conditions most likely to explain a change, which come next. */
  private static final Pattern MAIN_CONDITION =
      Pattern.compile(
          "(ratePerSecond|outageRatePerSecond|failureDetection|linkDelay|topology|warmupMax"
              + "|optimizingCompiler|compileThresholdPercent"
              + "|machine/processor.*|(backendPath|disk|plan)/.*): .*");

  /** Metrics that say how much was measured rather than how a backend behaved. */
  private static final Pattern SAMPLE_SIZE =
      Pattern.compile("(.*\\.)?(trials|acked|checked|max95)");

  List<String> all() {
    List<String> lines = heading(Integer.MAX_VALUE);
    lines.addAll(
        table(Stream.concat(ranked().stream(), comparison.rows().stream()).distinct().toList()));
    return lines;
  }

  /** As many of the largest changes as fit when long lines wrap. */
  List<String> screen(int columns) {
    List<Row> ranked = ranked();
    for (int shown = Math.min(ranked.size(), SCREEN_LINES); ; shown--) {
      List<String> lines = heading(CONDITIONS_MAX);
      lines.add(
          ranked.isEmpty()
              ? "No result has a value in both bundles."
              : shown + " of " + ranked.size() + " shared results, largest relative change first:");
      lines.addAll(table(ranked.subList(0, shown)));
      if (shown < comparison.rows().size()) {
        lines.add("--all lists the other " + (comparison.rows().size() - shown) + " figures.");
      }
      int height = lines.stream().mapToInt(line -> 1 + (line.length() - 1) / columns).sum();
      if (height <= SCREEN_LINES || shown <= 1) {
        return lines;
      }
    }
  }

  private List<String> heading(int conditionsMax) {
    List<String> lines =
        new ArrayList<>(List.of("A: " + BundleText.line(a), "B: " + BundleText.line(b)));
    int count = comparison.differences().size();
    if (count > 0) {
      String part =
          count > conditionsMax ? " (" + conditionsMax + " of " + count + "; see --all)" : "";
      lines.add("Conditions that differ and may affect the ratios" + part + ":");
    }
    comparison.differences().stream()
        .sorted(
            Comparator.comparing((String line) -> !WORKLOAD.matcher(line).matches())
                .thenComparing(line -> !MAIN_CONDITION.matcher(line).matches()))
        .limit(conditionsMax)
        .forEach(line -> lines.add("  " + line));
    return lines;
  }

  /** Single trials of two runs share an id only by chance, so they are not ranked. */
  private List<Row> ranked() {
    return comparison.rows().stream()
        .filter(row -> !Double.isNaN(value(row.a())) && !Double.isNaN(value(row.b())))
        .filter(
            row -> !row.id().isSingleTrial() && !SAMPLE_SIZE.matcher(row.id().metric()).matches())
        .sorted(Comparator.comparingDouble(ComparisonText::change).reversed())
        .toList();
  }

  /** Halving ranks with doubling, and a change from or to zero above any ratio. */
  private static double change(Row row) {
    double first = value(row.a());
    double second = value(row.b());
    return first == second ? 0 : Math.abs(second - first) / (Math.abs(first) + Math.abs(second));
  }

  private static double value(@Nullable CitedFigure figure) {
    return figure == null ? Double.NaN : Objects.requireNonNullElse(figure.value(), Double.NaN);
  }

  private static List<String> table(List<Row> rows) {
    TextTable table = new TextTable(List.of(false, false, false, false));
    for (Row row : rows) {
      Double ratio = row.ratio();
      table.add(
          List.of(
              row.id().toString(),
              "A " + text(row.a()),
              "B " + text(row.b()),
              (ratio == null ? "" : String.format(Locale.ROOT, "B/A %.3f", ratio))
                  + verdict(row.comparison())));
    }
    return table.lines();
  }

  /** Such as {@code [1.152, 1.243] B is slower}; nothing without a comparison. */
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

  private static String text(@Nullable CitedFigure figure) {
    return figure == null ? "absent" : figure.shortText();
  }
}
