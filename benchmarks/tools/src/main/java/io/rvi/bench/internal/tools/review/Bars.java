package io.rvi.bench.internal.tools.review;

import io.rvi.bench.internal.documents.ConditionsText;
import io.rvi.bench.internal.documents.render.BarPlot;
import io.rvi.bench.internal.documents.render.Block.Conclusion;
import io.rvi.bench.internal.documents.render.Chart;
import io.rvi.bench.internal.documents.render.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A bar chart of times. All bars come from the same run as the first bar, or from a {@link
 * Library#ofKafkaAlone repetition of that run with Kafka}.
 *
 * @param sample the sampling unit of the figures, such as {@code cluster}
 * @param groups the bars, keyed by the title of their group
 */
record Bars(String title, String sample, Map<String, List<Reading>> groups, String conditions) {
  Stream<Reading> readings() {
    return groups.values().stream().flatMap(List::stream).filter(Reading::hasValue);
  }

  /** Returns the chart, or empty if it has no bars. */
  Optional<Conclusion> chart(String id) {
    return readings().findFirst().map(first -> chart(id, first));
  }

  private Conclusion chart(String id, Reading first) {
    Source run = first.source();
    Predicate<Reading> isOfRun = one -> one.source().equals(run);
    BarPlot plot = plot(isOfRun);
    Chart chart =
        new ConditionsText(run.data())
            .chart(
                id,
                Sentence.of(title),
                title,
                plot,
                sample,
                ConditionsText.join(first.load(), conditions));
    Optional<Reading> kafka = readings().filter(isOfRun.negate()).findFirst();
    if (kafka.isEmpty()) {
      return new Conclusion(List.of(run.key()), chart);
    }
    String other = kafka.get().source().key();
    BarPlot both = plot(one -> true);
    both.colourAs(List.of(Family.ISR.key, Family.RAFT.key, Family.ISR.product));
    List<String> footer = new ArrayList<>(chart.footer());
    footer.add(
        Words.design(kafka.get().cell())
            + " ("
            + Words.size(kafka.get().cell())
            + ") ran separately, with the same links, disk and load: "
            + other);
    return new Conclusion(
        List.of(run.key(), other),
        new Chart(id, chart.finding(), title, chart.warning(), footer, both));
  }

  private BarPlot plot(Predicate<Reading> isShown) {
    List<Reading> shown = readings().filter(isShown).toList();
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
                            Words.design(bar.cell()),
                            bar.source().details().shown(bar.figure()))));
    return plot;
  }
}
