package io.rvi.bench.experiment.latency;

import io.rvi.bench.analysis.DescribedFigure;
import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.LoadFigures;
import io.rvi.bench.analysis.Pairing;
import io.rvi.bench.analysis.RunData;
import io.rvi.bench.figure.CitedFigure;
import io.rvi.bench.figure.CitingRule;
import io.rvi.bench.figure.Figure;
import io.rvi.bench.finding.BaselineFinding;
import io.rvi.bench.finding.LoadFinding;
import io.rvi.bench.lab.Topology;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.plan.Repetitions;
import io.rvi.bench.plan.Rules;
import io.rvi.bench.render.Section;
import io.rvi.bench.report.Columns;
import io.rvi.bench.stats.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A percentage of a cell's appends or of their latency, with the same percentage for its baseline.
 *
 * @param baseline the baseline's percentage, which has no value if the baseline did not run under
 *     the same conditions
 */
record Share(Cell cell, Figure own, Figure baseline) {
  static final String UNIT = "%";
  static final Figure NONE = Figure.missing(UNIT, "not measured");

  /** A kind of share: its metric name in figure ids, and its title and explanation in reports. */
  record Kind(String metric, String title, String meaning) {
    private CitedFigure own(Share share) {
      return Figures.cite(LatencyAnalysis.NAME + "/" + share.cell.name() + "/" + metric, share.own);
    }

    private CitedFigure baseline(Share share) {
      return Figures.cite("floor/" + share.cell.name() + "/" + metric, share.baseline);
    }

    List<DescribedFigure> figures(List<Share> shares) {
      List<DescribedFigure> figures = new ArrayList<>();
      for (Share share : shares) {
        String cell = share.cell.name();
        figures.add(LatencyAnalysis.loads(cell, share.own.forks()).statistic(own(share), meaning));
        if (share.baseline.value() != null) {
          figures.add(
              LatencyAnalysis.loads(cell, share.baseline.forks())
                  .asBaseline()
                  .statistic(baseline(share), meaning));
        }
      }
      return figures;
    }

    /** Returns the report section, or an empty list if there are no shares. */
    List<Section> sections(List<Share> shares) {
      Columns<Share> c = new Columns<>();
      c.show("cell", share -> share.cell.name());
      c.show("share", Share::own).links(share -> List.of(own(share)));
      c.show("95 % interval", share -> own(share).shortInterval());
      c.show("of its baseline", Share::baseline)
          .links(share -> share.baseline.value() == null ? List.of() : List.of(baseline(share)));
      return shares.isEmpty()
          ? List.of()
          : List.of(
              c.section(title, meaning.substring(0, meaning.length() - 1), shares, List.of()));
    }
  }

  /**
   * Returns the cells for which shares are reported. These are only the cells whose times may be
   * cited, because a percentage never gets the dagger that marks a figure as not citable.
   */
  static Stream<Cell> cells(RunData run) {
    Repetitions repetitions = Repetitions.of(run.plan());
    return run.plan().cells().stream()
        .filter(
            cell ->
                Rules.of(run.plan()).reportsShares()
                    && !Pairing.isInOneJvm(run.plan())
                    && cell.topology() != Topology.EMBEDDED
                    && repetitions.loads(cell)
                    && run.findings().loads(cell.name()).size() >= CitingRule.MEASUREMENTS_MIN);
  }

  /** Returns the warning marks of a cell's median latency. The cell's shares inherit them. */
  static List<Mark> marks(RunData run, Cell cell) {
    return new LoadFigures(run.plan())
        .percentile(run.findings().loads(cell.name()), LoadFinding::p50)
        .marks();
  }

  /**
   * Returns the repetitions of a cell's baseline, or an empty list if the baseline's links differed
   * from the cell's.
   */
  static List<BaselineFinding> baselines(RunData run, Cell cell) {
    return run.findings().hasBaselineOnSameLinks(cell, run.plan().loadSpec())
        ? run.findings().baselinesOf(cell, run.plan().loadSpec())
        : List.of();
  }
}
