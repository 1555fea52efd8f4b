package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Measurement;
import io.rvi.bench.analysis.PairedRatio;
import io.rvi.bench.analysis.PairedRatio.Series;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.DecisionTable;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.figure.FigureId;
import io.rvi.bench.plan.LoadLevel;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import io.rvi.bench.report.RatioTable;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reports how much fsync adds to the median latency, both in milliseconds and as a factor. A factor
 * alone would make the same disk look more costly on a faster backend.
 */
final class FsyncCosts {
  private static final String MEANING =
      "What fsync adds to the median append latency, measured in turns.";
  private static final String NOTE =
      "Both are formed between loads of one backend that took turns. A factor also depends on how"
          + " fast the backend is without fsync, so compare backends by the time added.";
  private static final String WITHIN =
      "These intervals are within one run. Fresh clusters differ by more, so do not cite them.";

  private final RunData run;
  private final List<Cost> costs = new ArrayList<>();

  private record Cost(
      LoadLevel level,
      DecisionTable.Row with,
      DecisionTable.Row without,
      PairedRatio added,
      PairedRatio factor,
      List<Mark> marks) {
    Figure marked(PairedRatio paired) {
      return paired.figure().withMarks(marks);
    }

    CitedFigure cite(FigureId id, PairedRatio paired) {
      return Figures.cite(id + (paired.isWithinRun() ? RatioTable.WITHIN_RUN : ""), marked(paired));
    }

    CitedFigure citedAdded() {
      return cite(new LatencyIds(level).fsyncCost(with.cell()), added);
    }

    CitedFigure citedFactor() {
      return cite(new LatencyIds(level).ratio(with, without), factor);
    }
  }

  FsyncCosts(RunData run) {
    this.run = run;
  }

  /**
   * Adds the fsync cost for two cells that differ only in fsync, if any repetition measured them as
   * a pair.
   */
  void add(LoadLevel level, DecisionTable.Row with, DecisionTable.Row without, List<Mark> marks) {
    List<Series> over = Pairing.medians(run.findings(), with.cell(), level);
    List<Series> under = Pairing.medians(run.findings(), without.cell(), level);
    Optional<PairedRatio> added = PairedRatio.difference(over, under);
    Optional<PairedRatio> factor = PairedRatio.of(over, under);
    if (added.isPresent() && factor.isPresent()) {
      costs.add(new Cost(level, with, without, added.get(), factor.get(), marks));
    }
  }

  /**
   * Returns the figures for the time that fsync adds. {@link LatencyRatios} provides the factors.
   */
  List<DescribedFigure> figures() {
    return costs.stream()
        .map(
            cost ->
                LatencyAnalysis.loads(
                        cost.with().cell(), cost.added().figure().forks(), cost.level())
                    .comparing(cost.without().cell())
                    .statistic(cost.citedAdded(), MEANING))
        .toList();
  }

  /** Returns the report section, or an empty list if no cells were paired. */
  List<Section> sections() {
    Columns<Cost> c = new Columns<>();
    c.show("cell", cost -> cost.with().cell());
    c.show("load", cost -> Measurement.rate(cost.level().loadSpec(run.plan()).ratePerSecond()));
    c.show("added", cost -> cost.marked(cost.added())).links(cost -> List.of(cost.citedAdded()));
    c.show("95 % interval", cost -> cost.citedAdded().shortInterval());
    c.show("factor", cost -> cost.marked(cost.factor())).links(cost -> List.of(cost.citedFactor()));
    List<String> notes =
        costs.stream().anyMatch(cost -> cost.added().isWithinRun())
            ? List.of(NOTE, WITHIN)
            : List.of(NOTE);
    String finding = "Median append latency with fsync, against the same backend without";
    return costs.isEmpty() ? List.of() : List.of(c.section("Cost of fsync", finding, costs, notes));
  }
}
