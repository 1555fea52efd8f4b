package io.rvi.bench.attach;

import io.rvi.bench.analysis.RunData;
import io.rvi.bench.plan.RatePlan;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that {@code rvi attach} measured. The load is described separately in the run's
 * general plan, which has no cells.
 *
 * <p>A run measures write stalls during a fault or a watch. A fault ends with the user's heal
 * command. In a watch, rvi only observes the user's own maintenance. A fault or watch counts as
 * confirmed if it had a visible effect.
 *
 * <p>Earlier versions of {@code attach.json} differ in these ways:
 *
 * <ul>
 *   <li>Version 1 has no wall-clock times. Its stalls include the time of the heal, and its failed
 *       appends include those that rvi's own producer rejected. A leader move or a pause of rvi is
 *       enough to confirm a fault. {@code report --renew} adds whether writes waited for the heal.
 *   <li>Version 2 counts a full producer buffer as a stall, ignores failures after the end of the
 *       load, and counts writes as stopped even before {@code request.timeout.ms} has passed.
 *   <li>Up to version 3, an unconfirmed fault or watch has no stall, and a load does not record the
 *       brokers that led no partition.
 * </ul>
 *
 * @param sweep null if the run had none
 */
public record AttachPlan(
    int version, List<Target> targets, int recordBytes, @Nullable RatePlan sweep) {
  public static final int VERSION = 4;

  /**
   * The file name of this record in {@code config/}, and of each target's findings in {@code raw/}.
   */
  public static final String FILE = "attach.json";

  /** Where a fact comes from. */
  public enum Source {
    /** The cluster reported the fact. */
    REPORTED,
    /** The user's files declare the fact, or leave it at the client's default. */
    DECLARED,
    UNKNOWN
  }

  /** A fact about a cluster, for display. The value is empty if the fact is unknown. */
  public record Fact(String name, String value, Source source) {}

  /**
   * What an acknowledgement guarantees. A component is null if it is unknown.
   *
   * @param copies the fewest replicas that hold an acknowledged record
   */
  public record Durability(
      int replicas,
      @Nullable Integer copies,
      @Nullable Boolean fsync,
      @Nullable Boolean uncleanElection) {}

  /**
   * One cluster, without any information that would reveal its location.
   *
   * @param producer the producer settings that affect the results
   * @param requestNs the median time of a metadata request, which shows how far away the cluster is
   */
  public record Target(
      String name,
      List<Fact> facts,
      Durability durability,
      Map<String, String> producer,
      long requestNs) {}

  /** Rejects an unknown format version, such as one from a later release. */
  public AttachPlan {
    if (version < 1 || version > VERSION) {
      throw new IllegalArgumentException(
          FILE + " has version " + version + "; use the rvi release that wrote it");
    }
    targets = List.copyOf(targets);
  }

  /** Whether the latency measurement counts as the lowest step of the sweep. */
  boolean sweepsFromSteadyLoad() {
    return version >= 2;
  }

  /** Whether the stalls of a trial count even if nothing confirms its fault or maintenance. */
  boolean keepsUnconfirmedStalls() {
    return version >= 4;
  }

  /** Returns how long a producer with these settings waits for a leader that does not respond. */
  public static Duration requestTimeout(Map<String, String> producer) {
    return Duration.ofMillis(Long.parseLong(producer.getOrDefault("request.timeout.ms", "0")));
  }

  /**
   * Reads the plan from a bundle. Returns empty if the bundle was not created by {@code rvi
   * attach}.
   */
  public static Optional<AttachPlan> of(RunData run) {
    return run.read("config/" + FILE, AttachPlan.class);
  }
}
