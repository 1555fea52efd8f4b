package io.rvi.bench.internal.experiments.tolerance.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Shapes;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.List;

/** For each cell, a bar for the crashes survived, a stroke for theory, and the records lost. */
final class ToleranceChart {
  private static final int LEFT = 230;
  private static final int BAR_WIDTH = 290;
  private static final int LOST_AT = LEFT + BAR_WIDTH + 30;
  private static final int BOUND_AT = Plot.WIDTH - 8;
  private static final int ROW_HEIGHT = 28;
  private static final String CAPTION =
      "W: crashes after which writes resume by themselves, replicas killed in turn or at once."
          + " Bar: seen, the least over the trials. Stroke: theory. Right: acked"
          + " records that could not be read back once all replicas were restarted, of those"
          + " checked, and what so many trials without a loss say at most (95 %) of the share of"
          + " trials that lose.";

  private final ReportData data;
  private final List<Row> rows;
  private final Plot plot;

  ToleranceChart(ReportData data) {
    this.data = data;
    this.rows = data.table().rows().stream().filter(row -> row.faults().trials() > 0).toList();
    this.plot = new Plot(data.backends());
  }

  Block chart() {
    if (rows.isEmpty()) {
      String reason = "This run killed nothing: set crashes=true, as every preset does.";
      return ReportData.leftOut("tolerance", "Crashes after which writes resume", reason);
    }
    int most = rows.stream().mapToInt(ToleranceChart::longest).reduce(1, Math::max);
    double perCrash = (double) BAR_WIDTH / most;
    int top = plot.grow(56 + rows.size() * ROW_HEIGHT) + 44;
    Shapes axes = plot.shapes("");
    axes.text("soft", LEFT, top - 24, "start", "crashes (W)");
    axes.text("soft", LOST_AT, top - 24, "start", "acked lost, of checked");
    axes.text("soft", BOUND_AT, top - 24, "end", "trials that lose (95 %)");
    for (int crashes = 0; crashes <= most; crashes++) {
      double x = LEFT + crashes * perCrash;
      axes.line("grid", x, top - 4, x, top + rows.size() * ROW_HEIGHT);
      axes.text("soft", x, top - 8, "middle", Integer.toString(crashes));
    }
    for (int i = 0; i < rows.size(); i++) {
      draw(rows.get(i), top + i * ROW_HEIGHT, perCrash);
    }
    return data.trialChart("tolerance", title(), CAPTION, "ratePerSecond", plot);
  }

  private String title() {
    List<Tolerance> predicted =
        rows.stream().map(row -> row.faults().writesResume()).filter(Tolerance::hasTheory).toList();
    long contradicted = predicted.stream().filter(Tolerance::contradicted).count();
    String cells =
        predicted.size() + (predicted.size() < rows.size() ? " cells with a theory" : " cells");
    String verdict =
        contradicted == 0
            ? "Writes resumed after as many crashes as theory says in all " + cells
            : "In " + contradicted + " of " + cells + " W is not what theory says";
    boolean hasLost = rows.stream().anyMatch(row -> row.faults().lost() > 0);
    return (predicted.isEmpty() ? "No backend declares a protocol that predicts W" : verdict)
        + (hasLost ? "; acked records were lost" : ", and no crash took an acked record");
  }

  private static int longest(Row row) {
    Integer measured = row.faults().writesResume().measured();
    return Math.max(row.faults().writesResume().theory(), measured == null ? 0 : measured);
  }

  private void draw(Row row, int y, double perCrash) {
    String option = CellName.of(row).option();
    plot.shapes("").text("", LEFT - 10, y + 18, "end", CellName.of(row).shortOption());
    for (CitedFigure seen : find(row, "writes-resume.measured")) {
      plot.mark(row.backend(), seen, option + ", W seen")
          .rect(LEFT, y + 6, Math.max(Figures.value(seen) * perCrash, 2), ROW_HEIGHT - 12);
    }
    for (CitedFigure theory : find(row, "writes-resume.theory")) {
      double x = LEFT + Figures.value(theory) * perCrash;
      plot.mark("", theory, option + ", W theory").line("theory", x, y + 3, x, y + ROW_HEIGHT - 3);
    }
    for (CitedFigure lost : find(row, "acked.lost")) {
      plot.mark("", lost, option + ", acked and lost")
          .text("", LOST_AT, y + 18, "start", DecisionColumns.lost(row));
    }
    find(row, "acked.checked", "trials").forEach(plot::include);
    for (CitedFigure bound : find(row, "loss-share.max95")) {
      String trials = row.faults().trials() + (row.faults().trials() == 1 ? " trial" : " trials");
      String text = "at most " + Shapes.number(Figures.value(bound) * 100) + " % (" + trials + ")";
      plot.mark("", bound, option + ", 95 % bound").text("soft", BOUND_AT, y + 18, "end", text);
    }
  }

  private List<CitedFigure> find(Row row, String... metrics) {
    return data.book().find("tolerance", row, metrics);
  }
}
