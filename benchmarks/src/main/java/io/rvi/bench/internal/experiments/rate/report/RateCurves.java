package io.rvi.bench.internal.experiments.rate.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.LinePlot;
import io.rvi.bench.internal.document.Panel;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Scale;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.Question;
import io.rvi.bench.internal.report.Question.Answer;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Latency against offered rate, as a chart and in words. */
record RateCurves(ReportData data) {
  private static final String ID = "offered-rate";
  private static final String TITLE = "Latency against offered rate";
  private static final String HIGHEST = "Highest rate sustained with a p99 of at most ";
  private static final String CAPTION =
      "Response time of an append from its intended start at each offered rate, open loop, every"
          + " intended append counted; medians over clusters. Filled: median. Hollow: 99th"
          + " percentile, left out where too few appends carry it. A curve ends before the first"
          + " rate that a cluster missed. Dashed: the bound on p99, and the highest rate"
          + " sustained within it in every repetition.";

  private Optional<CitedFigure> find(String cell, String metric) {
    return data.book().positive("rate", cell, metric);
  }

  private List<Integer> rates() {
    return data.book().levels("rate", "(\\d+)\\.p50");
  }

  Block chart() {
    List<CellName> cells = data.book().cells("rate");
    LinePlot lines = new LinePlot(data.backends());
    for (CellName cell : cells) {
      lines.curve(cell.conditions(), cell.backend(), false, points(cell, "p50"));
      lines.curve(cell.conditions(), cell.backend(), true, points(cell, "p99"));
    }
    if (lines.isEmpty()) {
      return ReportData.leftOut(
          ID,
          TITLE,
          cells.isEmpty()
              ? "Not measured in this run; experiment rate does."
              : "No rate that was offered was kept.");
    }
    for (CellName cell : cells) {
      String panel = cell.conditions();
      find(cell.cell(), RateReporter.BOUND).ifPresent(bound -> lines.level(panel, "", bound));
      sustained(cell).ifPresent(rate -> lines.marker(panel, cell.backend(), rate, label(cell)));
    }
    Scale across = Scale.log(rates().stream().map(Integer::doubleValue).toList());
    Plot plot = lines.draw(across, "offered appends/s", "response time (ms)");
    return data.loadChart(ID, title(cells), CAPTION, "rates", plot);
  }

  /** Stops at the first rate that a cluster missed: higher ones show only the better clusters. */
  private List<Panel.Point> points(CellName cell, String percentile) {
    List<Panel.Point> points = new ArrayList<>();
    for (int rate : rates()) {
      if (find(cell.cell(), rate + ".missed").isPresent()) {
        break;
      }
      String label = cell.option() + ", " + percentile + " at " + rate + "/s";
      find(cell.cell(), rate + "." + percentile)
          .ifPresent(figure -> points.add(new Panel.Point(rate, figure, label)));
    }
    return points;
  }

  private Optional<CitedFigure> sustained(CellName cell) {
    return find(cell.cell(), RateReporter.SUSTAINED);
  }

  private String label(CellName cell) {
    CitedFigure rate = sustained(cell).orElseThrow();
    return cell.backend()
        + (rate.atLeast() ? " >= " : " ")
        + Figures.plain(Figures.value(rate))
        + "/s";
  }

  /** The rates sustained in the first panel that has any; none in a preview. */
  private String title(List<CellName> all) {
    List<CellName> cells = new ArrayList<>(all);
    cells.removeIf(cell -> sustained(cell).isEmpty());
    if (data.isPreview() || cells.isEmpty()) {
      return TITLE;
    }
    CellName first = cells.get(0);
    cells.removeIf(cell -> !cell.conditions().equals(first.conditions()));
    List<CitedFigure> rates = cells.stream().flatMap(cell -> sustained(cell).stream()).toList();
    return HIGHEST
        + find(first.cell(), RateReporter.BOUND).map(CitedFigure::shortText).orElse("")
        + (" (" + first.conditions() + "): ")
        + cells.stream().map(this::label).collect(Collectors.joining(", "))
        + (" (" + Figures.sample(rates, "repetition") + ")");
  }

  Answer answer() {
    Sentence medians = new Sentence();
    for (int rate : rates()) {
      if (data.figures("rate", rate + ".p50").size() == data.representatives().size()) {
        medians.separate("; ").say(rate + "/s ").append(data.each("rate", rate + ".p50"));
      }
    }
    Sentence words = medians.between("Medians by rate: ", ". ");
    Sentence highest = new Sentence();
    for (Row row : data.representatives()) {
      Optional<CitedFigure> rate = sustained(CellName.of(row));
      if (rate.isPresent()) {
        highest.separate(", ").say(row.backend() + " ").show(rate.get());
        find(row.cell(), RateReporter.NEXT).ifPresent(next -> highest.say(" and not ").show(next));
      }
    }
    if (!highest.isEmpty()) {
      String clusters = Figures.sample(data.figures("rate", RateReporter.SUSTAINED), "cluster");
      words.say(HIGHEST).show(data.figures("rate", RateReporter.BOUND).get(0));
      words.append(highest.between(" by every one of " + clusters + ": ", "."));
    }
    return Question.APPEND.answer(words, "rate", ID);
  }
}
