package io.rvi.bench.internal.experiments.deployment.analysis;

import static io.rvi.bench.internal.experiments.deployment.analysis.DeployedReadings.TRIAL;

import io.rvi.bench.experiment.Cell;
import io.rvi.bench.experiment.DecisionTable.Row;
import io.rvi.bench.internal.experiments.deployment.analysis.DeployedReadings.Group;
import io.rvi.bench.internal.experiments.deployment.analysis.DeploymentPlan.Event;
import io.rvi.bench.report.internal.Contrast;
import io.rvi.bench.report.internal.MetricByBackend;
import io.rvi.bench.report.internal.Outline;
import io.rvi.bench.report.internal.Outline.Cause;
import io.rvi.bench.report.internal.Outline.Topic;
import io.rvi.bench.report.internal.ReportData;
import io.rvi.bench.report.internal.document.Sentence;
import io.rvi.bench.result.CitedFigure;
import io.rvi.spi.ReplicationProtocol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether each design survived the loss of a zone, and how long failures stalled its partitions.
 */
record FailureAnswers(DeployedReadings readings, Outline outline) {
  /** Stalls differ clearly from this factor on. */
  private static final double LONGER = 4;

  /** The value of key {@code zookeeper} with which a run starts its own ensemble. */
  private static final String OWN = "own";

  /** An event's words and metrics. */
  private record Failure(
      Event event,
      String question,
      String subject,
      DeploymentMetric led,
      DeploymentMetric followed,
      DeploymentMetric worst) {}

  void add() {
    survival();
    stalls(
        new Failure(
            Event.ZONE_LOSS,
            "What does the loss of a zone stall?",
            "Losing a zone",
            DeploymentMetric.ZONE_LOSS_LED,
            DeploymentMetric.ZONE_LOSS_FOLLOWED,
            DeploymentMetric.ZONE_LOSS_WORST));
    stalls(
        new Failure(
            Event.NODE_KILL,
            "What does one node's death stall?",
            "Killing one node",
            DeploymentMetric.NODE_KILL_LED,
            DeploymentMetric.NODE_KILL_FOLLOWED,
            DeploymentMetric.NODE_KILL_WORST));
  }

  private ReportData data() {
    return readings.data();
  }

  private void survival() {
    MetricByBackend tried = readings.of(DeploymentMetric.ZONE_LOSS_WORST);
    Sentence finding = new Sentence();
    for (ZoneSurvival outcome : ZoneSurvival.values()) {
      MetricByBackend designs =
          tried.where(
              one -> ZoneSurvival.of(data(), one.row().cell()).equals(Optional.of(outcome)));
      if (!designs.isEmpty()) {
        finding
            .separate(". ")
            .say(Sentence.names(designs.rows().stream().map(readings::name)))
            .append(outcome(outcome, designs.rows()))
            .say(designs.limits(TRIAL));
      }
    }
    String spared = Sentence.names(tried.rows().stream().map(Row::backend).filter(this::isSpared));
    if (!spared.isEmpty()) {
      finding.say(". The coordinators of " + spared + " were outside the zones and kept running");
    }
    if (!finding.isEmpty()) {
      outline.conclude(Topic.CRASHES, Cause.NONE, finding);
    }
  }

  /** Whether a zone loss leaves all of a backend's controllers or ZooKeeper servers running. */
  private boolean isSpared(String backend) {
    boolean isExternal = !data().conditions().value("zookeeper").orElse(OWN).equals(OWN);
    return data().has(backend, Cell.Trait.CONTROLLERS)
        || (isExternal && data().needsZooKeeper(backend));
  }

  private Sentence outcome(ZoneSurvival outcome, List<Row> rows) {
    return switch (outcome) {
      case LOST_RECORDS ->
          losses(rows).between(" lost ", " acknowledged records in zone losses and node kills");
      case STOPPED ->
          Sentence.of(
              " did not survive the loss of a zone: in at least one trial, a partition accepted no"
                  + " writes while the zone was down");
      case UNDECIDED ->
          Sentence.of(
              " cannot be said to survive the loss of a zone: a cluster failed, broke a promise or"
                  + " could not be read back");
      case ONE_NODE_ONLY ->
          Sentence.of(
              " cannot be said to survive the loss of one of three zones: this run gave each node a"
                  + " zone of its own");
      case SURVIVED ->
          losses(rows)
              .between(
                  " survived the loss of a zone with no record lost: every partition accepted"
                      + " writes again, and ",
                  " acknowledged records were missing");
    };
  }

  /** Such as {@code 0 of 8725 and 0 of 8948}. */
  private Sentence losses(List<Row> rows) {
    List<Sentence> parts = new ArrayList<>();
    for (Row row : rows) {
      CitedFigure lost = DeploymentMetric.RECORDS_LOST.of(data().book(), row.cell()).orElseThrow();
      CitedFigure all =
          DeploymentMetric.RECORDS_AT_RISK.of(data().book(), row.cell()).orElseThrow();
      parts.add(new Sentence().show(lost, lost.bareText()).say(" of ").show(all, all.bareText()));
    }
    return Sentence.list(parts);
  }

  private void stalls(Failure failure) {
    String opening = failure.subject() + " stalled partitions that lost their leader for ";
    Sentence led = readings.values(failure.led(), TRIAL).between(opening, "");
    if (!led.isEmpty()) {
      // Every protocol waits for its failure detector here, so theory names no cause.
      outline.conclude(Topic.STALLS, Cause.NONE, led);
    }

    Optional<Contrast> split =
        Contrast.of(readings.of(failure.followed()), LONGER).filter(FailureAnswers::partsBackends);
    String comparison =
        split
            .map(
                one ->
                    "far longer on "
                        + one.high().backends()
                        + " than on "
                        + one.low().backends()
                        + ": ")
            .orElse("for ");
    Sentence followed =
        readings
            .values(failure.followed(), TRIAL)
            .between(
                failure.subject() + " stalled partitions that lost a follower " + comparison, "");
    if (!followed.isEmpty()) {
      Cause cause = split.map(one -> cause(failure.event(), one)).orElse(Cause.NONE);
      outline.conclude(Topic.STALLS, cause, followed);
    }

    Sentence both =
        readings
            .values(failure.led(), failure.followed(), "if they lost a follower", TRIAL)
            .between(opening, "");
    readings
        .chart(
            failure.event().label(),
            "Longest stall of a partition",
            both.isEmpty() ? followed : both,
            TRIAL,
            "ms",
            new Group("Its leader was lost", failure.led()),
            new Group("A follower was lost", failure.followed()),
            new Group("Worst trial", failure.worst()))
        .ifPresent(chart -> outline.answer(Topic.STALLS, failure.question(), chart));
  }

  /** Implementations are no single cause if a zone loss spared the coordinators of only some. */
  private Cause cause(Event event, Contrast split) {
    Cause cause = split.cause(ReplicationProtocol.IN_SYNC_SET);
    long treatments =
        Stream.concat(split.high().rows().stream(), split.low().rows().stream())
            .map(Row::backend)
            .filter(data()::usesInSyncSet)
            .map(this::isSpared)
            .distinct()
            .count();
    return cause == Cause.IMPLEMENTATION && event == Event.ZONE_LOSS && treatments > 1
        ? Cause.SETTINGS
        : cause;
  }

  /** A backend on both sides shows that something else makes the difference. */
  private static boolean partsBackends(Contrast split) {
    return Collections.disjoint(
        split.high().rows().stream().map(Row::backend).toList(),
        split.low().rows().stream().map(Row::backend).toList());
  }
}
