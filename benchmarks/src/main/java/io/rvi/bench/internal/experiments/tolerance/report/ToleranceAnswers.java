package io.rvi.bench.internal.experiments.tolerance.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import java.util.Optional;
import java.util.function.Predicate;

/** Says how many replicas each backend needed to survive failures. */
record ToleranceAnswers(ReportData data) {
  private static final String W = "writes-resume.measured";
  private static final String L = "permanent-loss.measured";

  private static final String TWO_NODES =
      "Not with two machines alone: one of them holds the vote that a majority needs, or most of"
          + " ZooKeeper's servers, and writes stop when it crashes (theory)";

  Sentence replicas() {
    Sentence words = fewest(row -> survives(row, W, 1));
    words.append(fewest(row -> survives(row, W, 2)).between("; after 2 crashes with ", ""));
    String both =
        ". To write on after a crash, and to keep an acked record though one replica never"
            + " comes back: ";
    words.append(fewest(row -> survives(row, W, 1) && survives(row, L, 1)).between(both, ""));
    return words.between(
        "Writes go on after 1 crash with ",
        (". Seen in " + trials(W) + " of each W and " + trials(L) + " of each L.")
            + " W: crashes after which writes resume. L: permanent losses of replicas"
            + " that every acked record survives. m: min.insync.replicas.");
  }

  Sentence twoNodes() {
    Sentence inSync = new Sentence();
    Sentence undeclared = new Sentence();
    Sentence stopping = new Sentence();
    for (Row row : data.mainRows()) {
      if (row.replicas() == 2 && find(row, W).isPresent()) {
        Sentence goingOn = row.faults().writesResume().hasTheory() ? inSync : undeclared;
        (survives(row, W, 1) ? goingOn : stopping).separate("; ").append(tolerated(row));
      }
    }
    return inSync
        .between(
            ". Two replicas write on with most of ZooKeeper's servers elsewhere: ",
            ", where L 0 means that a record acked by one replica alone is on one disk")
        .append(undeclared.between(". Two replicas write on under an undeclared protocol: ", ""))
        .append(stopping.between(". Two replicas stop at the first crash: ", ""))
        .between(TWO_NODES, ". The same holds of two sites (theory).");
  }

  private Optional<CitedFigure> find(Row row, String metric) {
    return data.book().measured("tolerance", row.cell(), metric);
  }

  private String trials(String metric) {
    return Figures.sample(data.figures("tolerance", metric), "trial");
  }

  private boolean survives(Row row, String metric, int least) {
    return find(row, metric).filter(figure -> Figures.value(figure) >= least).isPresent();
  }

  private Sentence fewest(Predicate<Row> condition) {
    Sentence words = new Sentence();
    data.smallest(condition).forEach(row -> words.separate(" or ").append(tolerated(row)));
    return words;
  }

  /** Such as {@code isr, n = 2 (W 1, L 0)}. */
  private Sentence tolerated(Row row) {
    Sentence seen = new Sentence();
    find(row, W).ifPresent(figure -> seen.show(figure, "W " + figure.bareText()));
    find(row, L).ifPresent(figure -> seen.say(", ").show(figure, "L " + figure.bareText()));
    return seen.between(CellName.of(row).shortOption() + " (", ")");
  }
}
