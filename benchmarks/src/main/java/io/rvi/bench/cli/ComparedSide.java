package io.rvi.bench.cli;

import io.rvi.bench.bundle.Bundle;
import io.rvi.bench.bundle.BundleException;
import io.rvi.bench.bundle.RunFiles;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.Citing;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.figure.PlainWords;
import io.rvi.bench.figure.Problem;
import io.rvi.bench.figure.Uncitable;
import io.rvi.bench.report.Analyses;
import io.rvi.bench.report.Caveats;
import io.rvi.bench.report.FigureBasis;
import io.rvi.bench.report.FirstScreen;
import io.rvi.bench.report.ReportData;
import io.rvi.bench.report.StoredReport;
import io.rvi.bench.report.Summary;
import io.rvi.bench.report.SummaryEntry;
import io.rvi.bench.stats.Mark;
import io.rvi.bench.upgrade.Upgrade;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one bundle contributes to the text of a comparison. */
final class ComparedSide {
  private final FigureBasis basis;
  private final CitingRule rule;

  /** Null if the bundle has no main table, or a file that the table needs is damaged. */
  private final @Nullable ReportData data;

  ComparedSide(Bundle bundle) throws BundleException {
    this.basis = new FigureBasis(bundle);
    this.rule = Upgrade.citingRule(bundle);
    this.data = data(bundle);
  }

  private static @Nullable ReportData data(Bundle bundle) throws BundleException {
    try {
      return bundle.has(RunFiles.TABLE) ? StoredReport.summary(bundle) : null;
    } catch (BundleException e) {
      if (!e.isDamaged()) {
        throw e;
      }
      return null;
    }
  }

  /** Returns the cells of the main table in its order. A baseline may stand in several columns. */
  Map<FigureId, SummaryEntry> mainTable() {
    return entries(Summary::asAsked);
  }

  /** States the conditions as the bundle's own table does; empty if it has none. */
  String conditions() {
    return data == null ? "" : new FirstScreen(Analyses.all(), data).settings();
  }

  /** Like {@link #mainTable}, but with the rows and replica counts that the table leaves out. */
  Map<FigureId, SummaryEntry> everySize() {
    return entries(Summary::ofEverySize);
  }

  private Map<FigureId, SummaryEntry> entries(UnaryOperator<Summary> sizes) {
    Map<FigureId, SummaryEntry> entries = new LinkedHashMap<>();
    if (data != null) {
      SummaryEntry.of(sizes.apply(Summary.of(data)))
          .forEach(entry -> entries.putIfAbsent(entry.figure().id(), entry));
    }
    return entries;
  }

  /**
   * Says what neither the marks nor the daggers of these figures show, and whether a backend broke
   * a guarantee. {@code side} is the bundle's name in the comparison.
   */
  List<String> warnings(String side, List<CitedFigure> figures) {
    ReportData known = data;
    if (known == null) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    String caveats =
        figures.stream()
            .flatMap(
                figure ->
                    known
                        .meanings()
                        .caveats(figure, problem -> !Problem.onlyPreview(List.of(problem)))
                        .stream())
            .map(PlainWords::of)
            .distinct()
            .collect(Collectors.joining("; "));
    if (!caveats.isEmpty()) {
      lines.add("Caution in " + side + ": " + caveats + ".");
    }
    if (new Caveats(known).isGrave()) {
      lines.add("In " + side + ", a backend violated a safety guarantee; see rvi show.");
    }
    return lines;
  }

  /** Returns a figure's value with its marks, and a dagger if it must not be cited. */
  String text(@Nullable CitedFigure figure) {
    return figure == null ? "absent" : basis.text(figure) + dagger(figure);
  }

  /** Returns a cell of the main table with its signs. */
  String text(SummaryEntry entry) {
    CitedFigure figure = entry.figure();
    Citing citing = rule.judge(figure);
    return citing
        .withholding()
        .map(Uncitable::label)
        .orElse(entry.value() + (citing.marks().isEmpty() ? "" : "*") + dagger(figure));
  }

  /** Returns a figure's load, such as {@code 200 appends/s}; may be empty. */
  String load(CitedFigure figure) {
    return data == null ? "" : data.meanings().basis(figure).load();
  }

  Set<Uncitable> against(@Nullable CitedFigure figure) {
    return figure == null ? Set.of() : rule.judge(figure).reasons();
  }

  boolean withholds(@Nullable CitedFigure figure) {
    return figure != null && rule.judge(figure).withholding().isPresent();
  }

  /** Returns the marks behind a cell's asterisk. */
  Stream<Mark> marks(SummaryEntry entry) {
    return withholds(entry.figure()) ? Stream.empty() : rule.judge(entry.figure()).marks().stream();
  }

  private String dagger(CitedFigure figure) {
    return against(figure).isEmpty() ? "" : "†";
  }
}
