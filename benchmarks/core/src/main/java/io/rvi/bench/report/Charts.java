package io.rvi.bench.report;

import io.rvi.bench.analysis.Figures;
import io.rvi.bench.analysis.Groups;
import io.rvi.bench.render.BarPlot;
import io.rvi.bench.render.Block;
import io.rvi.bench.render.LinePlot;
import io.rvi.bench.render.Plot;
import io.rvi.bench.render.Sentence;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes a chart of each {@link ChartKind} for which a run has figures. */
record Charts(ReportData data, Readings run) {
  /** More designs than this do not fit on a page, so only the usual replica counts are drawn. */
  private static final int DESIGNS_MAX = 12;

  static List<Block.Answer> of(ReportData data) {
    Charts charts = new Charts(data, Readings.of(data));
    return Stream.concat(
            Stream.of(ChartKind.values()).flatMap(topic -> charts.answer(topic).stream()),
            LatencyOverTime.of(data).stream())
        .sorted(Comparator.comparing(Charts::isFlat))
        .toList();
  }

  /**
   * Whether all values of a chart are equal. Such a chart does not distinguish the designs, so it
   * comes last.
   */
  private static boolean isFlat(Block.Answer answer) {
    List<Double> values = answer.chart().plot().drawn().map(Figures::value).toList();
    return values.size() > 1 && values.stream().distinct().count() == 1;
  }

  private Optional<Block.Answer> answer(ChartKind topic) {
    ChartKind.Across across = topic.across;

    List<Reading> all =
        Metrics.ALL.stream()
            .filter(metric -> metric.topics.contains(topic))
            .flatMap(metric -> Readings.ofUsualSizes(run.shown(metric), sizesMax(topic)).stream())
            .filter(one -> across == null || !isLogarithmic(one) || one.value() > 0)
            .toList();
    List<Reading> readings = all.stream().filter(one -> one.withholding().isEmpty()).toList();
    if (readings.isEmpty()) {
      return Optional.empty();
    }
    boolean hasCurves =
        across != null
            && readings.stream().map(one -> across.point(one).x()).distinct().count() > 1;
    Plot plot =
        topic == ChartKind.DESIGNS
            ? new DesignChart(run, series()).plot(readings)
            : across != null && hasCurves ? lines(readings, across) : bars(readings, across);
    ConditionsText setup = new ConditionsText(data);
    List<String> loads = readings.stream().map(one -> run.load(one.figure())).distinct().toList();
    String conditions =
        ConditionsText.join(
            run.samples(readings),
            loads.size() == 1 ? loads.get(0) : "",
            topic.setup.inWords(setup),
            missedRates(readings),
            topic == ChartKind.DESIGNS ? "" : withheld(all));
    // Whoever compares designs must see at once that one is missing.
    String missing = topic == ChartKind.DESIGNS ? withheld(all) : "";
    return Optional.of(
        new Block.Answer(
            Summary.caveats(readings),
            setup.chart(
                topic.file(),
                Sentence.of(topic.question),
                missing.isEmpty() ? "" : "Incomplete: " + missing,
                plot,
                "",
                conditions)));
  }

  private int sizesMax(ChartKind topic) {
    if (topic == ChartKind.DESIGNS) {
      return run.designs().size() > DESIGNS_MAX ? 2 : Integer.MAX_VALUE;
    }
    return topic.across == ChartKind.Across.REPLICAS ? Integer.MAX_VALUE : 1;
  }

  /** Names the designs that lack a value which the chart has for another design. */
  private String missedRates(List<Reading> readings) {
    String names =
        Sentence.names(
            run.designs().stream()
                .filter(own -> readings.stream().anyMatch(one -> run.missedRate(own, one.figure())))
                .map(own -> own.fullName(run.designs())));
    return names.isEmpty() ? "" : "no value where " + names + " missed the rate";
  }

  /** Names the designs of which the chart leaves out a value, with the reason. */
  private String withheld(List<Reading> all) {
    List<Reading> withheld = all.stream().filter(one -> one.withholding().isPresent()).toList();
    return Groups.by(withheld, Reading::withholding).stream()
        .map(
            alike ->
                "values of "
                    + Sentence.names(
                        alike.stream().map(one -> one.design().fullName(run.designs())))
                    + (" left out (" + alike.get(0).withholding().orElseThrow().label() + ")"))
        .collect(Collectors.joining(", "));
  }

  private static boolean isLogarithmic(Reading one) {
    return !one.metric().unit.equals("%");
  }

  private List<String> series() {
    return run.designs().stream().map(Design::backend).distinct().toList();
  }

  private Plot bars(List<Reading> readings, ChartKind.@Nullable Across across) {
    BarPlot plot = new BarPlot(series(), readings.get(0).metric().unit);
    List<Design> designs = readings.stream().map(Reading::design).toList();
    for (Reading one : readings) {
      boolean hidesLevel = !one.level().isEmpty() && !one.metric().name.contains("#");
      String group =
          ConditionsText.join(
              one.name(),
              across != null && hidesLevel ? across.position.replace("%s", one.level()) : "",
              Design.varies(designs, Design::replicas) ? one.design().size() : "");
      String text =
          (one.figure().likeControl() ? "none: " : "")
              + one.figures().stream()
                  .map(Plot::label)
                  .collect(Collectors.joining(one.metric().conjunction));
      plot.add(
          new BarPlot.Bar(
              group,
              one.design().backend(),
              one.design().name(designs),
              one.value(),
              text,
              one.figures()));
    }
    return plot;
  }

  private Plot lines(List<Reading> readings, ChartKind.Across across) {
    Reading first = readings.get(0);
    LinePlot plot =
        new LinePlot(
            series(), across.axis(), new LinePlot.Axis(first.metric().unit, isLogarithmic(first)));
    List<Design> designs = readings.stream().map(Reading::design).toList();
    // Designs share a panel, unless one backend has designs with different flush classes or record
    // sizes.
    boolean splitsPanels =
        Groups.by(designs, Design::backend).stream()
            .anyMatch(own -> !own.get(0).storage(own).isEmpty());
    Function<Reading, String> panel =
        one ->
            ConditionsText.join(
                across == ChartKind.Across.REPLICAS ? one.name() : one.name("x"),
                splitsPanels ? one.design().storage(designs) : "");
    for (List<Reading> curve :
        Groups.by(readings, one -> List.of(panel.apply(one), one.design().name(designs)))) {
      Design design = curve.get(0).design();
      plot.curve(
          panel.apply(curve.get(0)),
          design.backend(),
          splitsPanels
              ? ConditionsText.join(design.backend(), design.minIsr(designs))
              : design.name(designs),
          curve.stream()
              .map(across::point)
              .sorted(Comparator.comparingDouble(Plot.Point::x))
              .toList());
    }
    return plot;
  }
}
