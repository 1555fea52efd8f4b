package io.rvi.bench.internal.documents.report;

import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.ReportData;
import io.rvi.bench.internal.documents.render.Block;
import io.rvi.bench.internal.documents.render.Sentence;
import io.rvi.bench.internal.documents.render.TimePlot;
import io.rvi.bench.internal.figures.description.Measurement;
import io.rvi.bench.internal.stored.samples.Timeline;
import java.util.List;
import java.util.Optional;

/** The chart of a run's timelines. */
final class LatencyOverTime {
  private LatencyOverTime() {}

  static Optional<Block.Answer> of(ReportData data) {
    List<TimePlot.Load> loads =
        data.timelines().stream()
            .filter(one -> one.points().stream().anyMatch(at -> at.latency().operations() > 0))
            .map(one -> new TimePlot.Load(title(data, one), one))
            .toList();
    if (loads.isEmpty()) {
      return Optional.empty();
    }
    boolean hasTurns = loads.stream().anyMatch(one -> one.timeline().turns() > 1);
    boolean hasFailures =
        loads.stream()
            .flatMap(one -> one.timeline().points().stream())
            .anyMatch(point -> point.latency().failed() > 0);
    String method =
        "Each panel is the first repetition of a load."
            + (hasTurns ? " The loads took turns, and the axis leaves out the breaks." : "")
            + (hasFailures ? " A failed append is drawn at its deadline." : "");
    return Optional.of(
        new Block.Answer(
            "The bars show what rvi observed at the same time, which need not be the cause.",
            new ConditionsText(data)
                .chartWithoutIds(
                    "latency-over-time",
                    Sentence.of("How does latency vary over time?"),
                    new TimePlot(data.backends(), loads),
                    method)));
  }

  private static String title(ReportData data, Timeline load) {
    List<Design> designs = data.cells().stream().map(Design::of).toList();
    return ConditionsText.join(
        designs.stream()
            .filter(one -> one.cell().equals(load.cell()))
            .findFirst()
            .map(one -> one.fullName(designs))
            .orElse(load.cell()),
        Measurement.rate(load.ratePerSecond()),
        load.linkDelay() == null ? "" : "links delayed by " + load.linkDelay());
  }
}
