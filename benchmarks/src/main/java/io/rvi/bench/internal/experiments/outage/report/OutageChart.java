package io.rvi.bench.internal.experiments.outage.report;

import io.rvi.bench.internal.document.Block;
import io.rvi.bench.internal.document.Panel;
import io.rvi.bench.internal.document.Plot;
import io.rvi.bench.internal.document.Scale;
import io.rvi.bench.internal.report.CellName;
import io.rvi.bench.internal.report.Figures;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.result.CitedFigure;
import io.rvi.bench.result.FigureId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Outages as empirical distributions: a panel per class of events, a curve per backend. A run
 * without outage trials shows the first kill of each crash trial; later kills hit a degraded
 * cluster.
 */
record OutageChart(ReportData data) {
  static final String ID = "outage";

  private static final String TRIAL = "(?!none\\.)([a-z-]+)\\.f\\d+\\.t\\d+";
  private static final String FIRST_KILL = "f\\d+\\.kill1-(leader|follower)";
  private static final List<Scale.Tick> SHARES =
      Stream.of(0, 25, 50, 75, 100).map(n -> new Scale.Tick(n / 100.0, n + " %")).toList();

  /** The outages of one class of events in one cell, ascending; those that never ended are last. */
  private record Sample(String event, CellName cell, List<CitedFigure> outages) {}

  Block chart() {
    List<Sample> trials = samples(TRIAL);
    List<Sample> samples = trials.isEmpty() ? samples(FIRST_KILL) : trials;
    if (samples.isEmpty()) {
      return ReportData.leftOut(
          ID,
          "How long writes stop when a replica is killed",
          "This bundle has no kill among its figures; experiment outage measures them.");
    }
    Optional<Double> detectionMs =
        data.conditions()
            .value("failureDetection")
            .filter(text -> text.matches("\\d+ms"))
            .map(text -> Double.valueOf(text.replace("ms", "")));
    Plot plot = new Plot(data.backends());
    for (String event : samples.stream().map(Sample::event).distinct().toList()) {
      List<Sample> own = samples.stream().filter(sample -> sample.event().equals(event)).toList();
      double most =
          own.stream()
              .flatMap(sample -> sample.outages().stream())
              .mapToDouble(Figures::value)
              .reduce(detectionMs.orElse(0.0), Math::max);
      Panel panel = plot.panel(2, 200, Scale.linear(most * 1.05), new Scale(0, 1, false, SHARES));
      panel.titles(event.replace('-', ' '), "outage (ms)", "share of events");
      detectionMs.ifPresent(ms -> panel.marker(ms, "", 0));
      own.forEach(sample -> draw(sample, panel));
    }
    String conditions = samples.get(0).cell().conditions();
    String caption =
        "Share of events after which writes had resumed within a time, from the last ack before to"
            + " the first one after the longest gap, seen by an open loop. Each point is one event"
            + (" at " + conditions + ". ")
            + (trials.isEmpty()
                ? "Only the first kill of each crash trial: leader or follower. "
                : "Hollow: not resumed when the event was undone, so at least that long. ")
            + (detectionMs.isPresent() ? "Dashed: the configured mean time to detection." : "");
    String medians =
        samples.stream()
            .filter(sample -> sample.event().matches("leader(-kill)?"))
            .map(this::median)
            .collect(Collectors.joining(", "));
    String title =
        medians.isEmpty()
            ? "How long writes stop, by class of events"
            : "Median outage after the leader's kill at " + conditions + ": " + medians;
    return data.trialChart(ID, title, caption, "outageRatePerSecond", plot);
  }

  private String median(Sample sample) {
    int kills = sample.outages().size();
    FigureId id = new FigureId("outage", sample.cell().cell(), sample.event() + ".p50");
    CitedFigure outage = data.book().find(id).orElse(sample.outages().get((kills - 1) / 2));
    String interval = Figures.hasInterval(outage) ? outage.shortInterval() + "; " : "";
    String count = kills + (kills == 1 ? " kill" : " kills");
    return sample.cell().backend() + " " + outage.shortText() + " (" + interval + count + ")";
  }

  /**
   * The samples under the conditions with the most events, preferring three replicas. Curves under
   * other conditions would repeat the colours.
   */
  private List<Sample> samples(String form) {
    List<Sample> samples = new ArrayList<>();
    Map<String, Integer> events = new TreeMap<>();
    for (CellName cell : data.book().cells("outage")) {
      data.book().matching("outage", cell.cell(), form).stream()
          .filter(figure -> figure.value() != null)
          .sorted(Comparator.comparing(CitedFigure::atLeast).thenComparingDouble(Figures::value))
          .collect(Collectors.groupingBy(figure -> figure.id().metric().replaceFirst(form, "$1")))
          .forEach((event, outages) -> samples.add(new Sample(event, cell, outages)));
    }
    samples.forEach(
        one -> events.merge(one.cell().conditions(), one.outages().size(), Integer::sum));
    Comparator<CellName> byEvents =
        Comparator.comparing(cell -> events.getOrDefault(cell.conditions(), 0));
    samples.stream()
        .map(Sample::cell)
        .max(byEvents.thenComparing(cell -> cell.replicas() == 3))
        .map(CellName::conditions)
        .ifPresent(best -> samples.removeIf(one -> !one.cell().conditions().equals(best)));
    samples.sort(Comparator.comparing(Sample::event).reversed());
    return samples;
  }

  private static void draw(Sample sample, Panel panel) {
    String label = sample.cell().cell() + ", " + sample.event().replace('-', ' ');
    List<Panel.Point> steps = new ArrayList<>();
    double share = 0;
    for (CitedFigure figure : sample.outages()) {
      steps.add(new Panel.Point(Figures.value(figure), share, figure, label));
      share += figure.atLeast() ? 0 : 1.0 / sample.outages().size();
      steps.add(new Panel.Point(Figures.value(figure), share, figure, label));
    }
    panel.line(sample.cell().backend(), steps);
    for (int top = 1; top < steps.size(); top += 2) {
      panel.point(sample.cell().backend(), steps.get(top), steps.get(top).figure().atLeast());
    }
  }
}
