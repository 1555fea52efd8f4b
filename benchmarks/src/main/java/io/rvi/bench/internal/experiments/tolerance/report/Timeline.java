package io.rvi.bench.internal.experiments.tolerance.report;

import io.rvi.bench.experiment.CellFinding;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.internal.analysis.RunData;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Panel;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Scale;
import io.rvi.bench.internal.document.Shapes;
import io.rvi.bench.internal.raw.OperationTimes;
import io.rvi.bench.internal.raw.RawCheck;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Committed records over the time of each cell's first crash trial, with the kills marked. */
record Timeline(ReportData data) {
  private static final int INTERVAL_MS = 100;
  private static final double INTERVAL_S = INTERVAL_MS / 1000.0;
  private static final int INTERVALS_MAX = 600;
  private static final String CAPTION =
      "Records committed in each "
          + INTERVAL_MS
          + " ms of the first repetition's crash trial, by the time of their ack, logarithmic."
          + " Dashed: a replica was killed; in brackets the outage that followed. After the last"
          + " kill all replicas are started again. Times count from the start of the load.";

  static List<CitedFigure> figures(RunData run, CellFinding finding) throws IOException {
    String path = RawCheck.directory(finding.cell(), 0) + "crash.csv.gz";
    if (finding.fork() != 0 || !run.has(path)) {
      return List.of();
    }
    int[] acked = new int[INTERVALS_MAX];
    int last = -1;
    for (long ackNs : OperationTimes.acksNs(run.path(path))) {
      long interval = ackNs / (INTERVAL_MS * 1_000_000L);
      if (interval < INTERVALS_MAX) {
        last = (int) interval;
        acked[last]++;
      }
    }
    List<CitedFigure> figures = new ArrayList<>();
    for (int i = 0; i <= last; i++) {
      String id = String.format(Locale.ROOT, "timeline/%s/f00.acked.%03d", finding.cell(), i);
      figures.add(Figures.cite(id, Figure.of(acked[i], "records in " + INTERVAL_MS + " ms", 1)));
    }
    return figures;
  }

  Block chart() {
    List<Row> all = data.table().rows().stream().filter(row -> !intervals(row).isEmpty()).toList();
    int replicas = ReportData.preferredReplicas(all);
    List<Row> rows = all.stream().filter(row -> row.replicas() == replicas).toList();
    if (rows.isEmpty()) {
      String reason = "No crash trial of this run is among the bundle's figures.";
      return ReportData.leftOut("timeline", "What a client sees around kills", reason);
    }
    int longest = rows.stream().mapToInt(row -> intervals(row).size()).max().orElseThrow();
    double most =
        rows.stream()
            .flatMap(row -> intervals(row).stream())
            .mapToDouble(Figures::value)
            .reduce(1, Math::max);
    Plot plot = new Plot(data.backends());
    StringJoiner title = new StringJoiner(", ", "At n = " + replicas + ", in one trial each: ", "");
    for (Row row : rows) {
      Panel panel =
          plot.panel(1, 130, Scale.linear(longest * INTERVAL_S), Scale.log(List.of(1.0, most)));
      panel.titles(CellName.of(row).option(), "time (s)", "acks / " + INTERVAL_MS + " ms");
      draw(row, plot, panel);
      long resumed = kills(row).stream().filter(outage -> outage.value() != null).count();
      String kills = resumed + (resumed == 1 ? " kill" : " kills");
      title.add(CellName.of(row).variant() + " resumed after " + kills);
    }
    return data.trialChart("timeline", title.toString(), CAPTION, "ratePerSecond", plot);
  }

  private List<CitedFigure> intervals(Row row) {
    return data.book().matching("timeline", row.cell(), "f00\\.acked\\.\\d+");
  }

  private List<CitedFigure> kills(Row row) {
    return data.book().matching("outage", row.cell(), "f00\\.kill\\d+-[a-z]+");
  }

  private void draw(Row row, Plot plot, Panel panel) {
    int interval = 0;
    for (CitedFigure acked : intervals(row)) {
      double x = interval++ * INTERVAL_S;
      plot.include(acked);
      if (Figures.value(acked) > 0) {
        String label = row.cell() + ", " + Shapes.number(x) + " s";
        panel.bar(row.backend(), new Panel.Point(x, acked, label), INTERVAL_S, "");
      }
    }
    int number = 0;
    for (CitedFigure outage : kills(row)) {
      String name = outage.id().metric().replaceAll(".*-", "") + " (" + words(outage) + ")";
      for (CitedFigure time : data.book().find("outage", row, outage.id().metric() + ".at")) {
        plot.include(time);
        plot.include(outage);
        panel.marker(Figures.value(time) / 1000, name, number++ % 3);
      }
    }
  }

  private static String words(CitedFigure outage) {
    if (outage.value() != null) {
      return outage.shortText();
    }
    return outage.note().startsWith(ToleranceFigures.NOT_ASKED) ? "not asked" : "no resume";
  }
}
