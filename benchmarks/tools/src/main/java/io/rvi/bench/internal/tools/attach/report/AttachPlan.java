package io.rvi.bench.internal.tools.attach.report;

import io.rvi.bench.experiment.RatePlan;
import io.rvi.bench.internal.figures.RunData;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that {@code rvi attach} measured. The run's plan holds the load, and has no cells.
 *
 * <p>Earlier versions of {@code attach.json} differ in these ways:
 *
 * <ul>
 *   <li>Version 1 has no clock times. Its stalls include the heal, its failed appends include rvi's
 *       own, and a leader move or a pause of rvi confirms its faults. {@code report --renew} adds
 *       whether writes waited for the heal.
 *   <li>Version 2 counts a full buffer as a stall, counts no failure after the load's end, and
 *       counts writes as stopped even before {@code request.timeout.ms}.
 *   <li>Up to version 3, an unconfirmed fault or watch has no stall, and a load does not record the
 *       brokers that led no partition.
 * </ul>
 *
 * @param sweep null if the run had none
 */
public record AttachPlan(
    int version, List<Target> targets, int recordBytes, @Nullable RatePlan sweep) {
  public static final int VERSION = 4;

  /** The name of this record's file in {@code config/}, and of each target's in {@code raw/}. */
  public static final String FILE = "attach.json";

  /** Where a fact comes from. */
  public enum Source {
    /** The cluster said so. */
    REPORTED,
    /** The user's files say so, or leave it at the client's default. */
    DECLARED,
    UNKNOWN
  }

  /** Something known about a cluster, for display; its value is empty if it is unknown. */
  public record Fact(String name, String value, Source source) {}

  /**
   * What an acknowledgement guarantees; null where that is unknown.
   *
   * @param copies the fewest replicas that hold an acknowledged record
   */
  public record Durability(
      int replicas,
      @Nullable Integer copies,
      @Nullable Boolean fsync,
      @Nullable Boolean uncleanElection) {}

  /**
   * One cluster, without anything that locates it.
   *
   * @param producer the settings that bear on the results
   * @param requestNs the median time of a metadata request, which shows how far away it is
   */
  public record Target(
      String name,
      List<Fact> facts,
      Durability durability,
      Map<String, String> producer,
      long requestNs) {}

  /** Refuses the format of a later release. */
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

  /** How long a producer with these settings waits for a silent leader. */
  public static Duration requestTimeout(Map<String, String> producer) {
    return Duration.ofMillis(Long.parseLong(producer.getOrDefault("request.timeout.ms", "0")));
  }

  /** The plan in a bundle; empty if another command made the bundle. */
  public static Optional<AttachPlan> of(RunData run) {
    return run.read("config/" + FILE, AttachPlan.class);
  }
}
