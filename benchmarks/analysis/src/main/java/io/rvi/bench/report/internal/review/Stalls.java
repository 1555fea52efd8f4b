package io.rvi.bench.report.internal.review;

import io.rvi.bench.experiment.OutageEvent;
import io.rvi.bench.report.internal.ConditionsText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the write stalls that a bundle measured for a scenario.
 *
 * @param roundTripMs between the reader's nodes; 0 for that of nearby ones
 */
record Stalls(Scenario scenario, double roundTripMs) {

  static final String ZONE_WORST = "zone-loss.worst";
  private static final String KILL_WORST = "node-kill.worst";

  /** The replica that a partition lost. */
  enum Lost {
    FOLLOWER("Follower", "a follower", OutageEvent.FOLLOWER_KILL, "followed"),
    LEADER("Leader", "the leader", OutageEvent.LEADER_KILL, "led");

    final String title;
    final String role;
    private final OutageEvent event;
    private final String partitions;

    Lost(String title, String role, OutageEvent event, String partitions) {
      this.title = title;
      this.role = role;
      this.event = event;
      this.partitions = partitions;
    }
  }

  /** The median stall. Real hosts may be in zones, so a crash there counts if no zone was lost. */
  Optional<Reading> median(Source source, Candidate design, Lost lost) {
    if (scenario == Scenario.THREE_ZONES) {
      Optional<Reading> zone =
          read(source, design, "a zone is lost", Subject.ZONES, "zone-loss." + lost.partitions);
      if (zone.isPresent() || !source.isOnHosts()) {
        return zone;
      }
    }
    // Without outage trials, the first kill of a crash trial takes their place.
    String kill = lost.event.label();
    return read(source, design, "a node crashes", Subject.STALLS, kill + ".p50", kill);
  }

  /** Whether a stall comes from the experiment that loses zones. */
  static boolean isOfZones(Reading stall) {
    return stall.sibling(ZONE_WORST).isPresent();
  }

  /** The median stall after a node's crash, where {@link #median} is that of a lost zone. */
  static Optional<Reading> afterKill(Reading zoneLoss, Lost lost) {
    return zoneLoss.sibling("node-kill." + lost.partitions);
  }

  /** The median stall when the leader pauses instead of crashing. */
  static Optional<Reading> afterPause(Reading crash) {
    return crash.sibling(OutageEvent.LEADER_PAUSED.label() + ".p50");
  }

  /** Whether one stall is more than twice another, and not just by one trial's chance. */
  static boolean isFarLonger(Reading one, Reading other) {
    return !one.isThin() && one.value() > 2 * other.value();
  }

  /**
   * The longest stall of any trial in the bundles of some medians. It is a median itself if that is
   * all there is.
   */
  static Optional<Reading> longest(List<Reading> medians) {
    return medians.stream()
        .flatMap(
            median ->
                Stream.concat(
                    Stream.of(
                            ZONE_WORST,
                            KILL_WORST,
                            Lost.FOLLOWER.event.label() + ".max",
                            Lost.LEADER.event.label() + ".max")
                        .flatMap(metric -> median.sibling(metric).stream()),
                    Stream.of(median)))
        .reduce((most, one) -> outlasts(one, most) ? one : most);
  }

  private static boolean outlasts(Reading one, Reading other) {
    return one.figure().atLeast() == other.figure().atLeast()
        ? one.value() > other.value()
        : one.figure().atLeast();
  }

  /** Whether a stall was measured over links like the scenario's. */
  boolean applies(Reading stall) {
    return roundTripMs >= Scenario.DISTANT_MS
        ? Network.isNear(stall.source().roundTripMs(), roundTripMs)
        : scenario != Scenario.DISTANT_SITES || isDistant(stall.source());
  }

  /** Where a stall that does not apply was measured. */
  String place(Reading stall) {
    return isDistant(stall.source()) || scenario == Scenario.THREE_ZONES
        ? "at another round trip"
        : "within one site";
  }

  /** Whether the reader's nodes are far apart, which no preset measures stalls for. */
  boolean wantsDistance() {
    return scenario == Scenario.DISTANT_SITES || roundTripMs >= Scenario.DISTANT_MS;
  }

  private static boolean isDistant(Source source) {
    return source.roundTripMs() >= Scenario.DISTANT_MS;
  }

  private Optional<Reading> read(
      Source source, Candidate design, String fault, Subject subject, String... metrics) {
    if (isDistant(source) && !wantsDistance()) {
      return Optional.empty();
    }
    return source
        .read(design::failsLike, subject, metrics)
        .map(one -> one.under(ConditionsText.join(fault, conditions(one))));
  }

  /** All but the fault. */
  String conditions(Reading stall) {
    return ConditionsText.join(
        applies(stall) ? "" : place(stall), stall.load(), detection(stall).orElse(""));
  }

  static Optional<String> detection(Reading stall) {
    return stall
        .source()
        .detection(stall.cell().backend())
        .map(time -> "failure detection " + time);
  }
}
