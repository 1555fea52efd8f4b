package io.rvi.bench.internal.experiments.deployment.analysis;

import static io.rvi.bench.internal.experiments.deployment.analysis.DeployedReadings.CLUSTER;

import io.rvi.bench.internal.experiments.deployment.analysis.DeployedReadings.Group;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;

/**
 * The findings and charts of the deployed configurations. A figure for some partitions stands
 * beside that for the others.
 */
record DeploymentAnswers(ReportData data, Outline outline) {

  void add() {
    if (data.book().matching(DeploymentPlan.NAME, ".*").findAny().isEmpty()) {
      outline.unmeasured("Three zones with many partitions", "--preset three-zones");
      return;
    }

    DeployedReadings readings = new DeployedReadings(data);
    new FailureAnswers(readings, outline).add();
    pauses(readings);
    readings
        .chart(
            "latency",
            "Append latency across zones",
            readings
                .values(DeploymentMetric.P50, CLUSTER)
                .between("Median append latency was ", ""),
            CLUSTER,
            "ms",
            new Group("Median", DeploymentMetric.P50),
            new Group("p99", DeploymentMetric.P99),
            new Group("p99 to consumer", DeploymentMetric.END_TO_END_P99))
        .ifPresent(
            chart ->
                outline.answer(Topic.LATENCY, "What does an append cost across zones?", chart));
    readings
        .chart(
            "traffic",
            "Cross-zone bytes per payload byte, without TCP/IP headers and ZooKeeper's own",
            readings
                .values(DeploymentMetric.SERVER_TRAFFIC, CLUSTER)
                .between("Traffic between servers, relative to the payload, was ", ""),
            CLUSTER,
            "bytes per payload byte",
            new Group("Between servers", DeploymentMetric.SERVER_TRAFFIC),
            new Group("To and from clients", DeploymentMetric.CLIENT_TRAFFIC))
        .ifPresent(chart -> outline.answer(Topic.OTHER, "How much traffic crosses zones?", chart));
  }

  private void pauses(DeployedReadings readings) {
    String pause =
        data.conditions()
            .value("deploymentPause")
            .map(length -> " for " + length + " in every second")
            .orElse("");
    readings
        .chart(
            "pauses",
            "p99 append latency while one node pauses",
            readings
                .values(
                    DeploymentMetric.PAUSES_ALL_P99,
                    DeploymentMetric.PAUSES_FOLLOWED_P99,
                    "where it only follows",
                    CLUSTER)
                .between(
                    "With one node paused" + pause + ", the p99 of all its partitions was ", ""),
            CLUSTER,
            "ms",
            new Group("All partitions", DeploymentMetric.PAUSES_ALL_P99),
            new Group("Those it follows", DeploymentMetric.PAUSES_FOLLOWED_P99),
            new Group("No pauses", DeploymentMetric.P99))
        .ifPresent(chart -> outline.answer(Topic.STALLS, "What do pauses do to the tail?", chart));
  }
}
