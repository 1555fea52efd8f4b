package io.rvi.bench.internal.experiments.deployment.analysis;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.report.internal.ConditionsText;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.DecisionView;
import io.rvi.bench.report.internal.EndToEnd;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.MetricByBackend.Reading;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.BarPlot;
import io.rvi.bench.report.internal.document.Chart;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The findings and charts of the deployed configurations. A figure for some partitions stands
 * beside that for all, and a share that stalled beside the stall's length.
 */
record DeploymentAnswers(ReportData data, Outline outline) {
  private static final String NAME = DeploymentPlan.NAME;
  private static final String TRIAL = "trial";
  private static final String CLUSTER = "cluster";

  /** Shares of stalled partitions differ clearly from this factor on. */
  private static final double MORE = 1.5;

  /** A group of bars: one metric of every configuration. */
  private record Group(String title, String metric) {}

  void add() {
    if (data.book().matching(NAME, ".*").findAny().isEmpty()) {
      outline.unmeasured("Three zones with many partitions", "--preset three-zones");
      return;
    }

    failure("node-kill", "What does one node's death stall?", "Killing one node");
    failure("zone-loss", "What does the loss of a zone stall?", "Losing a zone");
    pauses();
    chart(
            "latency",
            "Append latency across zones",
            values("append.p50", "", "", "", CLUSTER).between("Median append latency was ", ""),
            CLUSTER,
            "ms",
            new Group("Median", "append.p50"),
            new Group("p99", "append.p99"),
            new Group("p99 to consumer", EndToEnd.P99))
        .ifPresent(
            chart ->
                outline.answer(Topic.LATENCY, "What does an append cost across zones?", chart));
    chart(
            "traffic",
            "Cross-zone bytes per payload byte, without TCP/IP headers and ZooKeeper's own",
            values("cross-zone.servers", "", "", "", CLUSTER)
                .between("Traffic between servers, relative to the payload, was ", ""),
            CLUSTER,
            "bytes per payload byte",
            new Group("Between servers", "cross-zone.servers"),
            new Group("To and from clients", "cross-zone.clients"))
        .ifPresent(chart -> outline.answer(Topic.OTHER, "How much traffic crosses zones?", chart));
  }

  private void failure(String event, String question, String subject) {
    Optional<Contrast> split = Contrast.of(readings(event + ".stalled"), MORE);
    String opening =
        split
            .map(
                one ->
                    " stalls more partitions of "
                        + one.high().backends()
                        + " than of "
                        + one.low().backends()
                        + ": ")
            .orElse(" stalled this share of partitions: ");
    Sentence finding =
        values(event + ".stalled", " (the longest for ", event + ".any", ")", TRIAL)
            .between(subject + opening, "");
    chart(
            event,
            "Longest stall of a partition",
            finding,
            TRIAL,
            "ms",
            new Group("Any partition", event + ".any"),
            new Group("Its leader was lost", event + ".led"),
            new Group("A follower was lost", event + ".followed"),
            new Group("Worst trial", event + ".worst"))
        .ifPresent(
            chart -> {
              outline.answer(Topic.STALLS, question, chart);
              outline.conclude(
                  Topic.STALLS,
                  split.map(one -> one.cause(ReplicationProtocol.IN_SYNC_SET)).orElse(Cause.NONE),
                  finding);
            });
  }

  private void pauses() {
    String pause =
        data.conditions()
            .value("deploymentPause")
            .map(length -> " for " + length + " in every second")
            .orElse("");
    chart(
            "pauses",
            "p99 append latency while one node pauses",
            values(
                    "pauses.all.p99",
                    " (",
                    "pauses.followed.p99",
                    " where it only follows)",
                    CLUSTER)
                .between(
                    "With one node paused" + pause + ", the p99 of all its partitions was ", ""),
            CLUSTER,
            "ms",
            new Group("All partitions", "pauses.all.p99"),
            new Group("Those it follows", "pauses.followed.p99"),
            new Group("No pauses", "append.p99"))
        .ifPresent(chart -> outline.answer(Topic.STALLS, "What do pauses do to the tail?", chart));
  }

  /** Each configuration's value of a metric, and between two texts that of a second, if any. */
  private Sentence values(
      String metric, String before, String second, String after, String sample) {
    MetricByBackend stated = readings(metric);
    List<Sentence> parts = new ArrayList<>();
    for (Reading one : stated.all()) {
      Sentence part = new Sentence().show(one.figure());
      if (!second.isEmpty()) {
        data.book()
            .measured(NAME, one.row().cell(), second)
            .ifPresent(other -> part.say(before).show(other).say(after));
      }
      parts.add(part.say(" on " + name(one.row())));
    }
    return Sentence.list(parts)
        .between(
            "",
            stated.isEmpty()
                ? ""
                : Contrast.of(stated, 1).isPresent()
                    ? stated.limits(sample)
                    : stated.reservations(sample));
  }

  /** Empty if nothing was measured. */
  private Optional<Chart> chart(
      String id, String title, Sentence finding, String sample, String axis, Group... groups) {
    BarPlot plot = new BarPlot(data.backends(), axis);
    for (Group group : groups) {
      readings(group.metric())
          .all()
          .forEach(
              one -> plot.add(group.title(), one.row().backend(), name(one.row()), one.figure()));
    }
    if (finding.isEmpty() || plot.figures().isEmpty()) {
      return Optional.empty();
    }

    ConditionsText setup = new ConditionsText(data);
    String conditions =
        ConditionsText.join(setup.latencyLoad(), sample.equals(TRIAL) ? setup.detection() : "");
    return Optional.of(setup.chart(NAME + "-" + id, finding, title, plot, sample, conditions));
  }

  private MetricByBackend readings(String metric) {
    List<Reading> found = new ArrayList<>();
    for (Row row : data.table().rows()) {
      data.book()
          .measured(NAME, row.cell(), metric)
          .ifPresent(one -> found.add(new Reading(row, one)));
    }
    return new MetricByBackend(data, found);
  }

  /** Always names the durability, because these configurations differ in what they promise. */
  private String name(Row row) {
    boolean severalCounts = DecisionView.varies(data.table().rows(), Row::replicas);
    return row.backend()
        + " ("
        + ConditionsText.join(
            severalCounts ? "n = " + row.replicas() : "",
            data.minIsr(row),
            row.flush().equals("none") ? "no fsync" : ConditionsText.flush(row))
        + ")";
  }
}
