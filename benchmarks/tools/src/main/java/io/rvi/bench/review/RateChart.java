package io.rvi.bench.review;

import io.rvi.bench.analysis.Groups;
import io.rvi.bench.figure.Digits;
import io.rvi.bench.plan.Cell;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Chart;
import io.rvi.bench.render.LinePlot;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import io.rvi.bench.report.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A chart of latency against the offered rate. It shows the most preferred run whose rate sweep
 * held each rate long enough to measure capacity.
 */
record RateChart(Source run, List<Curve> curves) {
  private static final String TITLE = "How latency grows with the rate";

  /** The number of designs: two protocols, each with and without fsync, and Kafka. */
  private static final int DESIGNS = 5;

  /**
   * Returns the chart, or empty if no rate sweep qualifies. A sweep qualifies if its steps are long
   * enough and some design sustained at least two of its rates.
   */
  static Optional<RateChart> of(Library library) {
    return library
        .sweepCandidates()
        .filter(source -> !source.hasSimulatedDisk() && source.data().hasLongRateSteps())
        .map(
            source ->
                new RateChart(
                    source,
                    Stream.concat(curves(source, "Median", "p50"), curves(source, "p99", "p99"))
                        .toList()))
        .filter(chart -> chart.curves.stream().anyMatch(curve -> curve.readings().size() > 1))
        .findFirst();
  }

  private static Stream<Curve> curves(Source source, String panel, String percentile) {
    List<Integer> rates = source.sweptRates();
    List<Cell> swept =
        source.data().cells().stream()
            .filter(cell -> !points(source, cell, rates, percentile).isEmpty())
            .toList();
    return Groups.by(swept, Cell::backend).stream()
        .flatMap(
            own ->
                own.stream()
                    .map(
                        cell ->
                            new Curve(
                                panel,
                                cell.backend(),
                                differInFlush(own) ? Words.design(cell) : fullName(cell),
                                differInFlush(own) ? Curve.line(cell.flush()) : own.indexOf(cell),
                                points(source, cell, rates, percentile))));
  }

  private static boolean differInFlush(List<Cell> cells) {
    return cells.stream().map(Cell::flush).distinct().count() == cells.size()
        && cells.stream()
                .map(one -> List.of(one.replicas(), one.minInSync(), one.recordBytes()))
                .distinct()
                .count()
            == 1;
  }

  private static String fullName(Cell cell) {
    return ConditionsText.join(Words.design(cell), Words.size(cell), cell.recordBytes() + " B");
  }

  /**
   * Returns the points of a cell's curve. The curve ends before the first rate that any of the
   * cell's clusters failed to sustain, because only the faster clusters were measured beyond that
   * rate. It also ends before the first value that is withheld.
   */
  private static List<Map.Entry<Integer, MeasuredFigure>> points(
      Source source, Cell cell, List<Integer> rates, String percentile) {
    List<Map.Entry<Integer, MeasuredFigure>> points = new ArrayList<>();
    for (int rate : rates) {
      Optional<MeasuredFigure> reading =
          source.read(Subject.RATES, rate + "." + percentile).stream()
              .filter(one -> one.cell().equals(cell) && one.hasValue())
              .findFirst();
      if (reading.filter(MeasuredFigure::isWithheld).isPresent()) {
        break;
      }
      // Skip missing readings at the start, because a low rate may have too few appends for a p99.
      if (reading.isEmpty() && !points.isEmpty()) {
        break;
      }
      reading.ifPresent(one -> points.add(Map.entry(rate, one)));
    }
    return points;
  }

  Stream<MeasuredFigure> readings() {
    return Curve.readings(curves);
  }

  /**
   * Whether a line may end early, so that only the designs with CPU time to spare have all points.
   */
  boolean hasWithheld() {
    return run.sweptRates().stream()
        .flatMap(rate -> Stream.of(rate + ".p50", rate + ".p99"))
        .flatMap(metric -> run.read(Subject.RATES, metric).stream())
        .anyMatch(MeasuredFigure::isWithheld);
  }

  Conclusion chart() {
    LinePlot plot = Curve.plot(curves, new LinePlot.Axis("appends a second (log scale)", true));
    plot.allowCurves(DESIGNS);
    String steps =
        "steps of " + Digits.plain(Source.millis(run.settings().duration("rateTime")) / 1e3) + " s";
    Chart chart =
        new ConditionsText(run.data())
            .chart(
                "rates",
                Sentence.of(TITLE),
                TITLE,
                plot,
                "cluster",
                ConditionsText.join(steps, Words.transport(readings())));
    List<String> footer = new ArrayList<>(chart.footer());
    footer.add(
        0,
        "A line ends before the first rate that one of its clusters missed"
            + (hasWithheld() ? ", or that overloaded the CPUs or dropped a replica" : "")
            + ". These are results of "
            + run.machines()
            + ", not of the protocols.");
    return new Conclusion(
        List.of(run.key()),
        new Chart(chart.id(), chart.finding(), TITLE, chart.warning(), footer, plot));
  }
}
