package io.rvi.bench.internal.tools.review;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.internal.analysis.Subject;
import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.Block.Conclusion;
import io.rvi.bench.internal.documents.render.Chart;
import io.rvi.bench.internal.documents.render.LinePlot;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.figures.Groups;
import io.rvi.bench.internal.figures.description.Figures;
import io.rvi.bench.internal.stored.plan.RateGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Latency against the offered rate, from the preferred sweep whose steps can show a capacity. */
record RateChart(Source run, List<Curve> curves) {
  private static final String TITLE = "How latency grows with the rate";

  /** Empty if no sweep has long enough steps and at least two rates that a design kept up with. */
  static Optional<RateChart> of(Library library) {
    return library.sources.stream()
        .filter(source -> !source.hasSimulatedDisk() && hasLongSteps(source))
        .map(
            source ->
                new RateChart(
                    source,
                    Stream.concat(curves(source, "Median", "p50"), curves(source, "p99", "p99"))
                        .toList()))
        .filter(chart -> chart.curves.stream().anyMatch(curve -> curve.readings().size() > 1))
        .findFirst();
  }

  private static boolean hasLongSteps(Source source) {
    return stepMs(source) >= RateGroups.STEP_MIN.toMillis();
  }

  private static double stepMs(Source source) {
    return source.millis("rateTime");
  }

  private static Stream<Curve> curves(Source source, String panel, String percentile) {
    List<Map.Entry<Integer, Reading>> all =
        source.data().conditions().value("rates").stream()
            .flatMap(list -> Stream.of(list.split(",", -1)))
            .map(rate -> Integer.valueOf(rate.strip()))
            .flatMap(
                rate ->
                    source.read(Subject.RATES, rate + "." + percentile).stream()
                        .map(one -> Map.entry(rate, one)))
            .toList();
    return Groups.by(all, at -> at.getValue().cell()).stream()
        .map(
            own -> {
              Cell cell = own.get(0).getValue().cell();
              // Beyond a rate that one cluster missed, only the better clusters were measured.
              return new Curve(
                  panel,
                  cell.backend(),
                  Words.design(cell),
                  Curve.lineOf(cell),
                  own.stream().takeWhile(at -> at.getValue().hasValue()).toList());
            });
  }

  Stream<Reading> readings() {
    return Curve.readings(curves);
  }

  Conclusion chart() {
    LinePlot plot = Curve.plot(curves, new LinePlot.Axis("appends a second (log scale)", true));
    String steps = "steps of " + Figures.plain(stepMs(run) / 1e3) + " s";
    Chart chart =
        new ConditionsText(run.data())
            .chart("rates", Sentence.of(TITLE), TITLE, plot, "cluster", steps);
    List<String> footer = new ArrayList<>(chart.footer());
    footer.add(
        0,
        "A line ends before the first rate that one of its clusters missed. These are capacities of "
            + run.machines()
            + ", not of the protocols.");
    return new Conclusion(
        List.of(run.key()),
        new Chart(chart.id(), chart.finding(), TITLE, chart.warning(), footer, plot));
  }
}
