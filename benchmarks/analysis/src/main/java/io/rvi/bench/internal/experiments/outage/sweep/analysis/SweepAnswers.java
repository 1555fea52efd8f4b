package io.rvi.bench.internal.experiments.outage.sweep.analysis;

import static io.rvi.bench.internal.experiments.outage.sweep.analysis.DetectionAnalysis.NAME;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.experiments.outage.sweep.analysis.SweepFinding.Role;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Figures;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.MetricByBackend.Reading;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.LinePlot;
import io.rvi.bench.report.internal.document.Plot;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes what a shorter detection time gains after a crash, and what it costs in pauses. */
record SweepAnswers(ReportData data, Outline outline) {
  private static final String ALARMS = "false-alarms";
  private static final String CLUSTER = "cluster";

  void add() {
    List<Integer> times = data.book().levels(NAME, "(\\d+)ms\\.leader\\." + ALARMS);
    Optional<MetricByBackend> cells =
        times.stream()
            .map(
                ms ->
                    MetricByBackend.of(data, NAME, SweepReporter.metric(ms, Role.LEADER) + ALARMS))
            .reduce((a, b) -> b.all().size() > a.all().size() ? b : a)
            .filter(found -> !found.isEmpty());
    if (cells.isEmpty()) {
      outline.unmeasured("False failovers at short detection times", "-P experiment=detection");
      return;
    }
    alarms(cells.get(), times);
    tradeOff(cells.get(), times);
  }

  private void alarms(MetricByBackend cells, List<Integer> times) {
    LinePlot plot =
        new LinePlot(
            data.backends(),
            new LinePlot.Axis("Failure detection (ms, log scale)", true, "%s ms"),
            new LinePlot.Axis("%", false));
    for (Role role : Role.values()) {
      for (Row row : cells.rows()) {
        List<Plot.Point> points = new ArrayList<>();
        for (int ms : times) {
          figure(row, ms, role, ALARMS)
              .ifPresent(one -> points.add(new Plot.Point(ms, Integer.toString(ms), one)));
        }
        plot.curve("Paused " + role.label() + " (%)", row.backend(), name(row), points);
      }
    }
    String title = "Pauses followed by a failover or an eviction";
    outline.answer(
        Topic.OTHER,
        "How short can failure detection be?",
        new ConditionsText(data).chart(NAME, shortest(cells), title, plot, CLUSTER, conditions()));
  }

  private Sentence shortest(MetricByBackend cells) {
    MetricByBackend clean = cells.with(NAME, SweepReporter.SHORTEST);
    MetricByBackend never = cells.where(one -> !clean.rows().contains(one.row()));
    Sentence finding =
        clean.isEmpty()
            ? new Sentence()
            : clean.statement(
                "The shortest tested detection time without a false failover or eviction was",
                CLUSTER);
    if (!never.isEmpty()) {
      finding.say(
          clean.isEmpty()
              ? "Even the longest tested detection time had false alarms on " + never.backends()
              : "; " + never.backends() + " had some even at the longest");
    }
    return finding.say(pauses().isEmpty() ? "" : ", under " + pauses());
  }

  private void tradeOff(MetricByBackend cells, List<Integer> times) {
    BarPlot plot = new BarPlot(data.backends(), "Mean gap in writes after a kill (ms)");
    for (Role role : Role.values()) {
      for (int ms : times) {
        cells.with(NAME, SweepReporter.metric(ms, role) + "outage").all().stream()
            .map(outage -> bar(outage, ms, role))
            .forEach(plot::add);
      }
    }
    Sentence finding = new Sentence();
    for (int ms : Stream.of(times.get(0), times.get(times.size() - 1)).distinct().toList()) {
      MetricByBackend outages = cells.with(NAME, SweepReporter.metric(ms, Role.LEADER) + "outage");
      if (!outages.isEmpty()) {
        finding.append(
            outages.statement(
                finding.isEmpty()
                    ? "At " + ms + " ms detection, the mean outage after a leader crash was"
                    : "; at " + ms + " ms it was",
                CLUSTER));
      }
    }
    if (finding.isEmpty()) {
      return;
    }
    String title = "Outage after a crash (timer dark, overhead light), and false alarms";
    outline.answer(
        Topic.OTHER,
        "What does a longer detection time cost?",
        new ConditionsText(data)
            .chart("detection-outage", finding, title, plot, CLUSTER, conditions()));
  }

  private BarPlot.Bar bar(Reading outage, int ms, Role role) {
    Optional<CitedFigure> alarms = figure(outage.row(), ms, role, ALARMS);
    Optional<CitedFigure> timer = figure(outage.row(), ms, role, "timer");
    return new BarPlot.Bar(
        (role == Role.LEADER ? "Leader, " : "Follower, ") + ms + " ms",
        outage.row().backend(),
        name(outage.row()),
        outage.value(),
        Plot.label(outage.figure())
            + alarms.map(one -> " (alarms " + Math.round(Figures.value(one)) + " %)").orElse(""),
        Stream.of(Optional.of(outage.figure()), alarms, timer).flatMap(Optional::stream).toList(),
        timer.map(Figures::value).orElse(0.0));
  }

  private Optional<CitedFigure> figure(Row row, int ms, Role role, String name) {
    return data.book().measured(NAME, row.cell(), SweepReporter.metric(ms, role) + name);
  }

  private String name(Row row) {
    return ConditionsText.join(row.backend(), data.minIsr(row));
  }

  private String pauses() {
    return data.conditions()
        .value(DetectionAnalysis.PAUSE_KEY)
        .map(length -> "pauses of " + length)
        .orElse("");
  }

  private String conditions() {
    String count =
        data.conditions()
            .value(DetectionAnalysis.PAUSES_KEY)
            .map(pauses -> pauses + " " + pauses() + " per role and cluster")
            .orElse("");
    return ConditionsText.join(
        count, new ConditionsText(data).rate("outageRatePerSecond"), "cold JVMs");
  }
}
