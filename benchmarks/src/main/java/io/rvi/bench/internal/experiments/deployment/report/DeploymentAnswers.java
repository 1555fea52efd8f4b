package io.rvi.bench.internal.experiments.deployment.report;

import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.document.BarPlot;
import io.rvi.bench.internal.document.Chart;
import io.rvi.bench.internal.document.Sentence;
import io.rvi.bench.internal.experiments.deployment.DeploymentPlan;
import io.rvi.bench.internal.report.DecisionView;
import io.rvi.bench.internal.report.EndToEnd;
import io.rvi.bench.internal.report.Outline;
import io.rvi.bench.internal.report.Outline.Rank;
import io.rvi.bench.internal.report.Readings;
import io.rvi.bench.internal.report.Readings.Reading;
import io.rvi.bench.internal.report.ReportData;
import io.rvi.bench.internal.report.Setup;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The findings and charts of the deployed configurations. */
record DeploymentAnswers(ReportData data, Outline outline) {
  private static final String NAME = DeploymentPlan.NAME;

  /** A group of bars: one metric of every configuration. */
  private record Group(String title, String metric) {}

  void add() {
    if (data.book().matching(NAME, ".*").findAny().isEmpty()) {
      outline.unmeasured("Three zones with many partitions", "--preset three-zones");
      return;
    }
    // Other experiments' charts keep their place on the first screen.
    boolean opens =
        Stream.of("latency", "tolerance")
            .allMatch(
                other ->
                    data.book()
                        .matching(other, ".*(p50|measured)")
                        .allMatch(one -> one.value() == null));
    latency(opens);
    kill(opens);
    pauses();
    zoneLoss();
    traffic();
  }

  private void latency(boolean opens) {
    chart(
            "latency",
            "Append latency across zones",
            "Median append latency was",
            "cluster",
            "ms",
            new Group("Median", "append.p50"),
            new Group("p99", "append.p99"),
            new Group("p99 to consumer", EndToEnd.P99))
        .ifPresent(
            chart ->
                place(
                    opens,
                    "What does an append cost across zones?",
                    chart,
                    Sentence.of(
                        "Without fsync, an acknowledged record survives only while one of its"
                            + " replicas keeps power.")));
  }

  private void kill(boolean opens) {
    chart(
            "node-kill",
            "Longest stall after one node is killed",
            "Killing one node stalled this share of partitions:",
            "trial",
            "ms",
            "node-kill.stalled",
            new Group("Its leader died", "node-kill.led"),
            new Group("A follower died", "node-kill.followed"))
        .ifPresent(
            chart ->
                place(
                    opens,
                    "What does one node's death stall?",
                    chart,
                    Sentence.of(
                        "Every node leads some partitions and follows the rest. An in-sync set"
                            + " waits for a dead follower until it is evicted; a majority does"
                            + " not. The lengths mostly reflect failureDetection. With few CPUs, the"
                            + " survivors' elections and retries can delay the other partitions too.")));
  }

  private void pauses() {
    String pause = data.conditions().value("deploymentPause").orElse("");
    chart(
            "pauses",
            "p99 append latency while one node pauses",
            "With a follower paused for " + pause + " in every second, p99 latency was",
            "cluster",
            "ms",
            new Group("It follows", "pauses.followed.p99"),
            new Group("All partitions", "pauses.all.p99"),
            new Group("No pauses", "append.p99"))
        .ifPresent(
            chart ->
                outline.answer(
                    Rank.MAJOR,
                    "What do pauses do to the tail?",
                    chart,
                    Sentence.of(
                        "A majority can hide a paused follower, but no protocol hides a paused"
                            + " leader. With spread leaders every node is both, so the p99 of the"
                            + " whole topic includes the pause.")));
  }

  private void zoneLoss() {
    chart(
            "zone-loss",
            "Longest stall after one zone falls silent",
            "After losing a zone, the last partition served again after",
            "trial",
            "ms",
            "zone-loss.any",
            new Group("Its leader was lost", "zone-loss.led"),
            new Group("A follower was lost", "zone-loss.followed"),
            new Group("Worst trial", "zone-loss.worst"))
        .ifPresent(
            chart ->
                outline.answer(
                    Rank.MAJOR,
                    "What does the loss of a zone do?",
                    chart,
                    Sentence.of(
                        "The zone's node and its ZooKeeper server, if it has one, stop responding"
                            + " without closing connections. Each zone is lost in turn, so some"
                            + " trials also need a new ZooKeeper leader. Clients keep running.")));
  }

  private void traffic() {
    chart(
            "traffic",
            "Cross-zone bytes per payload byte",
            "Cross-zone traffic between servers, relative to the payload, was",
            "cluster",
            "bytes per payload byte",
            new Group("Between servers", "cross-zone.servers"),
            new Group("To and from clients", "cross-zone.clients"))
        .ifPresent(
            chart ->
                outline.answer(
                    Rank.SUPPORTING,
                    "How much traffic crosses zones?",
                    chart,
                    Sentence.of(
                        "Each follower receives one copy; headers, heartbeats and fetch requests"
                            + " add the rest, and weigh less at higher rates. TCP/IP headers and"
                            + " traffic between ZooKeeper servers are not counted.")));
  }

  private void place(boolean opens, String question, Chart chart, Sentence text) {
    if (opens) {
      outline.overview(chart);
    } else {
      outline.answer(Rank.MAJOR, question, chart, text);
    }
  }

  private Optional<Chart> chart(
      String id, String title, String opening, String sample, String axis, Group... groups) {
    return chart(id, title, opening, sample, axis, groups[0].metric(), groups);
  }

  /** A chart whose finding lists the values of one metric; empty if none was measured. */
  private Optional<Chart> chart(
      String id,
      String title,
      String opening,
      String sample,
      String axis,
      String metric,
      Group... groups) {
    BarPlot plot = new BarPlot(data.backends(), axis);
    for (Group group : groups) {
      readings(group.metric())
          .forEach(
              one -> plot.add(group.title(), one.row().backend(), name(one.row()), one.figure()));
    }
    List<Reading> stated = readings(metric);
    if (stated.isEmpty() || plot.figures().isEmpty()) {
      return Optional.empty();
    }
    Sentence finding =
        Sentence.list(
                stated.stream()
                    .map(one -> new Sentence().show(one.figure()).say(" for " + name(one.row())))
                    .toList())
            .between(opening + " ", new Readings(data, stated).reservations(sample));
    Setup setup = new Setup(data);
    String conditions =
        Setup.join(setup.latencyLoad(), sample.equals("trial") ? setup.detection() : "");
    return Optional.of(setup.chart(NAME + "-" + id, finding, title, plot, sample, conditions));
  }

  private List<Reading> readings(String metric) {
    return data.table().rows().stream()
        .sorted(Comparator.comparing(Row::replicas).thenComparing(Row::backend))
        .flatMap(
            row ->
                data
                    .book()
                    .measured(NAME, row.cell(), metric)
                    .map(one -> new Reading(row, one))
                    .stream())
        .toList();
  }

  /** Always names the durability, because these configurations differ in what they promise. */
  private String name(Row row) {
    boolean severalCounts = DecisionView.varies(data.table().rows(), Row::replicas);
    return row.backend()
        + " ("
        + Setup.join(
            severalCounts ? "n = " + row.replicas() : "",
            data.minIsr(row),
            row.flush().equals("none") ? "no fsync" : Setup.flush(row))
        + ")";
  }
}
