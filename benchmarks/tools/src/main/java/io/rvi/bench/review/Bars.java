package io.rvi.bench.review;

import io.rvi.bench.render.BarPlot;
import io.rvi.bench.render.Block.Conclusion;
import io.rvi.bench.render.Sentence;
import io.rvi.bench.report.ConditionsText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A bar chart of times. All bars come from one run.
 *
 * @param sample the sampling unit of the figures, such as {@code cluster}
 * @param groups the bars, keyed by the title of their group
 */
record Bars(
    String title, String sample, Map<String, List<MeasuredFigure>> groups, String conditions) {
  Stream<MeasuredFigure> readings() {
    return groups.values().stream().flatMap(List::stream).filter(MeasuredFigure::isQuotable);
  }

  /** Returns the chart, or empty if it has no bars. */
  Optional<Conclusion> chart(String id) {
    return readings().findFirst().map(first -> chart(id, first));
  }

  private Conclusion chart(String id, MeasuredFigure first) {
    Source run = first.source();
    String words = ConditionsText.join(first.load(), Words.transport(readings()), conditions);
    return new Conclusion(
        List.of(run.key()),
        new ConditionsText(run.data()).chart(id, Sentence.of(title), title, plot(), sample, words));
  }

  private BarPlot plot() {
    List<MeasuredFigure> shown = readings().toList();
    boolean hasSizes = shown.stream().map(one -> one.cell().replicas()).distinct().count() > 1;
    BarPlot plot =
        new BarPlot(shown.stream().map(one -> one.cell().backend()).distinct().toList(), "ms");
    groups.forEach(
        (group, bars) ->
            bars.stream()
                .filter(shown::contains)
                .forEach(
                    bar ->
                        plot.add(
                            group,
                            bar.cell().backend(),
                            Words.design(bar.cell())
                                + (hasSizes ? ", " + Words.size(bar.cell()) : ""),
                            bar.source().details().shown(bar.figure()))));
    return plot;
  }
}
