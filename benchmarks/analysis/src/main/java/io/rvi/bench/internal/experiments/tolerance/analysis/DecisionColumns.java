package io.rvi.bench.internal.experiments.tolerance.analysis;

import io.rvi.bench.analysis.internal.CrashCounts;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.experiment.DecisionTable.Tolerance;
import io.rvi.bench.report.internal.Column;
import io.rvi.bench.report.internal.Columns;
import io.rvi.bench.report.internal.DecisionView;
import io.rvi.bench.report.internal.Deployments;
import io.rvi.bench.report.internal.FigureIndex;
import io.rvi.bench.result.CitedFigure;
import java.util.List;
import java.util.function.Function;

/** The tolerance experiment's columns of the decision table. */
record DecisionColumns(
    DecisionView view, Columns<Row> c, FigureIndex book, List<String> withControllers) {
  void add() {

    tolerance("W", "writes-resume", 0, row -> row.faults().writesResume())
        .legend(
            "crashes after which writes resume; in parentheses theory only, (!) against theory");
    boolean hasColocated = book.matching("tolerance", "colocated.*").findAny().isPresent();
    if (hasColocated || !withControllers.isEmpty()) {
      machines();
    }
    if (hasColocated) {
      c.show("co-located", this::colocated)
          .links(row -> ColocatedColumns.of(book, row).figure().stream().toList())
          .dropOrder(1)
          .legend("W, of the n machines, when they also run ZooKeeper");
    }
    c.show("lost acked", DecisionColumns::lost)
        .links(row -> book.find("tolerance", row, "acked.lost", "acked.checked"))
        .legend("acked records not read back, of those checked");
    tolerance("L", "permanent-loss", 2, row -> row.faults().permanentLoss())
        .legend("permanent losses survived by a record that the smallest legal set acked");
    if (view == DecisionView.REPORT) {
      count("L_full", "tolerance", "permanent-loss-full.measured")
          .legend("the same for a record that all replicas have");
      count("served, L", "tolerance", DiskRecovery.WORST_CASE.served())
          .text(row -> served(row, DiskRecovery.WORST_CASE))
          .legend("trials in which the survivors of L losses served the log after a restart");
      count("served, L_full", "tolerance", DiskRecovery.IN_SYNC.served())
          .text(row -> served(row, DiskRecovery.IN_SYNC))
          .legend(
              "trials in which service returned after L_full disks were replaced by empty ones");
      count("at ack", "cost", CopyCost.AT_ACK)
          .legend("copies of a record when a healthy cluster acknowledges it (theory)");
      count("stored", "cost", "copies.stored").legend("bytes on disks per byte appended (theory)");
      count("sent", "cost", "copies.sent").legend("bytes that the leader sends per byte (theory)");
    }
  }

  private String served(Row row, DiskRecovery recovery) {
    List<CitedFigure> counts = book.find("tolerance", row, recovery.served(), recovery.tried());
    return counts.size() < 2 ? "-" : counts.get(0).bareText() + " of " + counts.get(1).bareText();
  }

  private void machines() {
    c.show(
            "machines",
            row -> row.replicas() + (hasService(row) ? "+" + Deployments.ZOOKEEPER_MACHINES : ""))
        .number()
        .dropOrder(1)
        .legend(
            "replicas + a separate ZooKeeper ensemble"
                + (withControllers.isEmpty() ? "" : " or controllers")
                + ", which trials keep running");
  }

  private boolean hasService(Row row) {
    return withControllers.contains(row.backend())
        || ColocatedColumns.of(book, row).figure().isPresent()
        || ColocatedColumns.of(book, row).isUndecided();
  }

  private String colocated(Row row) {
    if (ColocatedColumns.of(book, row).isUndecided()) {
      return CrashCounts.UNDECIDED;
    }
    return ColocatedColumns.of(book, row)
        .figure()
        .map(
            one ->
                ColocatedColumns.of(book, row).isMeasured()
                    ? one.bareText()
                    : "(" + one.bareText() + ")")
        .map(count -> count + " of " + row.replicas())
        .map(
            text ->
                text + (ColocatedColumns.of(book, row).contradicted().isPresent() ? " (!)" : ""))
        .orElse("-");
  }

  private Column<Row> tolerance(
      String title, String metric, int dropOrder, Function<Row, Tolerance> of) {
    if (view == DecisionView.SHOW) {
      c.show(title + " theory", row -> ToleranceColumns.theory(of.apply(row)))
          .number()
          .dropOrder(dropOrder);
      return c.show(title + " seen", row -> measured(of.apply(row))).number().dropOrder(dropOrder);
    }
    return c.show(title, row -> measuredOrTheory(of.apply(row)))
        .links(
            row ->
                of.apply(row).undecided()
                    ? book.find("tolerance", row, metric + ".measured")
                    : book.first("tolerance", row, metric + ".measured", metric + ".theory"));
  }

  private Column<Row> count(String title, String experiment, String metric) {
    return c.show(
            title,
            row ->
                book.measured(experiment, row.cell(), metric)
                    .map(CitedFigure::bareText)
                    .orElse("-"))
        .links(row -> book.find(experiment, row, metric));
  }

  static String measuredOrTheory(Tolerance of) {
    return of.measured() == null && !of.undecided() && of.hasTheory()
        ? "(" + of.theory() + ")"
        : measured(of);
  }

  static String measured(Tolerance of) {
    if (of.undecided()) {
      return CrashCounts.UNDECIDED;
    }
    return of.measured() == null ? "-" : of.measured() + (of.contradicted() ? " (!)" : "");
  }

  static String lost(Row row) {
    return row.faults().trials() == 0 ? "-" : row.faults().lost() + " of " + row.faults().acked();
  }
}
