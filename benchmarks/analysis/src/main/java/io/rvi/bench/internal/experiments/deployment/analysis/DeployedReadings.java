package io.rvi.bench.internal.experiments.deployment.analysis;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.DecisionView;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.MetricByBackend.Reading;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Puts the metrics of all deployed designs into sentences and charts. */
record DeployedReadings(ReportData data) {
  static final String TRIAL = "trial";
  static final String CLUSTER = "cluster";

  /** A group of bars: one metric of every design. */
  record Group(String title, DeploymentMetric metric) {}

  MetricByBackend of(DeploymentMetric metric) {
    List<Reading> found = new ArrayList<>();
    for (Row row : data.table().rows()) {
      metric.of(data.book(), row.cell()).ifPresent(one -> found.add(new Reading(row, one)));
    }
    return new MetricByBackend(data, found);
  }

  /** Each design's value of a metric. */
  Sentence values(DeploymentMetric metric, String sample) {
    return values(metric, row -> new Sentence(), sample);
  }

  /** The same, each followed in parentheses by that of a second metric and what sets it apart. */
  Sentence values(DeploymentMetric metric, DeploymentMetric second, String where, String sample) {
    return values(
        metric,
        row ->
            second
                .of(data.book(), row.cell())
                .map(other -> Sentence.of(" (").show(other).say(" " + where + ")"))
                .orElseGet(Sentence::new),
        sample);
  }

  private Sentence values(DeploymentMetric metric, Function<Row, Sentence> aside, String sample) {
    MetricByBackend stated = of(metric);
    if (stated.isEmpty()) {
      return new Sentence();
    }
    List<Sentence> parts = new ArrayList<>();
    for (Reading one : stated.all()) {
      Row row = one.row();
      parts.add(new Sentence().show(one.figure()).append(aside.apply(row)).say(" on " + name(row)));
    }
    return Sentence.list(parts)
        .say(
            Contrast.of(stated, 1).isPresent()
                ? stated.limits(sample)
                : stated.reservations(sample));
  }

  /** Empty if nothing was measured. */
  Optional<Chart> chart(
      String id, String title, Sentence finding, String sample, String axis, Group... groups) {
    BarPlot plot = new BarPlot(data.backends(), axis);
    for (Group group : groups) {
      for (Reading one : of(group.metric()).all()) {
        plot.add(group.title(), one.row().backend(), name(one.row()), one.figure());
      }
    }
    if (finding.isEmpty() || plot.figures().isEmpty()) {
      return Optional.empty();
    }

    ConditionsText setup = new ConditionsText(data);
    String conditions =
        ConditionsText.join(setup.latencyLoad(), sample.equals(TRIAL) ? setup.detection() : "");
    return Optional.of(
        setup.chart(DeploymentPlan.NAME + "-" + id, finding, title, plot, sample, conditions));
  }

  /** Always names the durability, because these designs differ in what they promise. */
  String name(Row row) {
    boolean severalCounts = DecisionView.varies(data.table().rows(), Row::replicas);
    return row.backend()
        + " ("
        + ConditionsText.join(
            severalCounts ? "n = " + row.replicas() : "",
            data.minIsr(row),
            ConditionsText.flush(row))
        + ")";
  }
}
