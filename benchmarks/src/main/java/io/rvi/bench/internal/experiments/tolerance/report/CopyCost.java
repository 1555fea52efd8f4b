package io.rvi.bench.internal.experiments.tolerance.report;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.Figure;
import io.rvi.bench.experiment.Plan;
import io.rvi.bench.experiment.Replication;
import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Panel;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Scale;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.model.Cost;
import io.rvi.bench.model.Tolerance;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;

/** The copies that each protocol stores and sends to survive crashes. All of it is theory. */
record CopyCost(ReportData data) {
  /** Crashes that the table of costs goes up to. */
  private static final int CRASHES_MAX = 3;

  /** W of both ways: the least that anybody replicates for. */
  private static final int CRASHES = 1;

  private static final double BAR = 0.3;
  private static final List<String> PROTOCOLS = List.of("in-sync set", "majority");
  private static final String TITLE =
      "For W crashes an in-sync set keeps W + 1 copies, a majority 2 W + 1";
  private static final String CAPTION =
      "Theory, not measured: an in-sync set with min.insync.replicas = 1 needs W + 1 replicas and"
          + " sends W copies, a majority 2 W + 1 and 2 W. An in-sync set adds ZooKeeper, which holds"
          + " no payload, serves all logs, and itself survives the crash of fewer than half of its"
          + " servers. After one crash of W = 1 an in-sync set acks single copies: its L is 0.";

  static List<CitedFigure> figures(Plan plan) {
    List<CitedFigure> figures = new ArrayList<>();
    for (Cell cell : plan.cells().stream().filter(Cell::declaresProtocol).toList()) {
      int losses =
          (Replication.of(cell) == Replication.IN_SYNC_SET
                  ? Tolerance.ofInSyncSet(cell.replicas(), 1)
                  : Tolerance.ofMajority(cell.replicas()))
              .permanentLossFull();
      figures.add(theory(cell.name(), "copies.stored", cell.replicas(), "bytes/byte"));
      figures.add(theory(cell.name(), "copies.sent", cell.replicas() - 1.0, "bytes/byte"));
      figures.add(theory(cell.name(), "permanent-loss-full.theory", losses, "losses"));
    }
    for (int crashes = 1; crashes <= CRASHES_MAX; crashes++) {
      figures.addAll(figures("in-sync-w" + crashes, Cost.ofInSyncSet(crashes)));
      figures.addAll(figures("majority-w" + crashes, Cost.ofMajority(crashes)));
    }
    return figures;
  }

  private static List<CitedFigure> figures(String cell, Cost cost) {
    return List.of(
        theory(cell, "replicas", cost.replicas(), "replicas"),
        theory(cell, "copies.stored", cost.replicas(), "bytes/byte"),
        theory(cell, "copies.sent", cost.egressCopies(), "bytes/byte"));
  }

  private static CitedFigure theory(String cell, String metric, double value, String unit) {
    Figure figure = Figure.of(value, unit, 0).withRemark("theory, not measured");
    return Figures.cite("cost/" + cell + "/" + metric, figure);
  }

  Block chart() {
    Plot plot = new Plot(PROTOCOLS);
    draw(plot, "copies.stored", "bytes stored per byte appended");
    draw(plot, "copies.sent", "bytes the leader sends per byte");
    return plot.figures().isEmpty()
        ? ReportData.leftOut("cost", TITLE, "This bundle predates these figures.")
        : data.trialChart("cost", TITLE, CAPTION, "ratePerSecond", plot);
  }

  private void draw(Plot plot, String metric, String title) {
    Panel panel = plot.panel(2, 200, Scale.names(List.of("1", "2", "3")), Scale.linear(7));
    panel.titles(title, "crashes after which writes resume (W)", "copies");
    for (int crashes = 1; crashes <= CRASHES_MAX; crashes++) {
      for (String protocol : PROTOCOLS) {
        double x = crashes - 1 + (PROTOCOLS.indexOf(protocol) - 1) * BAR;
        String label = protocol + ", W = " + crashes;
        data.book()
            .measured("cost", protocol.replace(" set", "") + "-w" + crashes, metric)
            .ifPresent(
                one -> panel.bar(protocol, new Panel.Point(x, one, label), BAR, one.bareText()));
      }
    }
  }

  /** Empty for a bundle without these figures. */
  Sentence words() {
    int fewer = Cost.ofInSyncSet(CRASHES).replicas();
    int more = Cost.ofMajority(CRASHES).replicas();
    int loss = Tolerance.ofMajority(more).permanentLoss();
    Sentence words =
        copies("in-sync-w" + CRASHES).between("To go on after one crash, an in-sync set ", "");
    if (words.isEmpty()) {
      return words;
    }
    words.say(", a majority ").append(copies("majority-w" + CRASHES));
    words.say(" bytes for each byte appended (theory).");
    words.say(" The in-sync set then survives fewer permanent losses (");
    words.append(permanentLoss(fewer, Tolerance.ofInSyncSet(fewer, 1).permanentLoss()));
    words.say(" against ").append(permanentLoss(more, loss));
    // W + L = n - 1, so each further loss costs as many copies as a further crash.
    words.say("); with the same L it ").append(copies("in-sync-w" + (CRASHES + loss)));
    words.say(" too. An in-sync set needs ZooKeeper beside it: three small servers to survive one");
    return words.say(" crash, for all logs together.");
  }

  private Sentence copies(String cell) {
    return data.book()
        .count("cost", cell, "copies.stored")
        .between("stores ", " and sends ")
        .append(data.book().count("cost", cell, "copies.sent"));
  }

  /** Such as {@code L 0}, linked to its figure if the run has such a cell. */
  private Sentence permanentLoss(int replicas, int losses) {
    return data.table().rows().stream()
        .filter(row -> row.replicas() == replicas && CellName.of(row).minInSync() == 1)
        .filter(row -> row.faults().permanentLoss().theory() == losses)
        .map(row -> data.book().count("tolerance", row.cell(), "permanent-loss.theory"))
        .findFirst()
        .orElse(new Sentence().say(Integer.toString(losses)))
        .between("L ", "");
  }
}
