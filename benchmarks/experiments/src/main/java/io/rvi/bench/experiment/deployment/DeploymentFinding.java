package io.rvi.bench.experiment.deployment;

import io.rvi.bench.finding.AckAudit;
import io.rvi.bench.finding.LoadFinding;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one repetition of a cell recorded. Parts that the repetition did not reach are null or
 * empty. Stalls and latencies under pauses are derived from the operations of a {@link
 * Disturbance}. All times in this record are measured on the clock of the load that ran during the
 * fault.
 *
 * @param pauseAudits the audits (checks for lost records and other violations) of the load under
 *     pauses, by partition; empty in older bundles, whose pauses and failures shared one load
 * @param audits the audits of the load under failures, by partition
 */
record DeploymentFinding(
    String cell,
    int fork,
    @Nullable LoadFinding load,
    @Nullable CrossZoneBytes bytes,
    @Nullable Pauses pauses,
    List<AckAudit> pauseAudits,
    List<Trial> trials,
    List<AckAudit> audits,
    @Nullable String failure) {
  /** The base name of the operation files of the steady load, which has no fault. */
  public static final String STEADY = "deployment-steady";

  public DeploymentFinding {
    pauseAudits = pauseAudits == null ? List.of() : pauseAudits; // Absent before rules version 11.
  }

  /** Returns the audits of both the load under pauses and the load under failures. */
  public Stream<AckAudit> allAudits() {
    return Stream.concat(pauseAudits.stream(), audits.stream());
  }

  /** The two loads that run while faults are injected, and the names of their files. */
  public enum Disturbance {
    PAUSES("deployment-pauses", "deployment-pauses-"),
    /**
     * The load during zone losses and node kills. Before rules version 11, it also covered the
     * pauses, which came first.
     */
    FAILURES("deployment-disturbed", "deployment-");

    private final String load;
    private final String historyPrefix;

    Disturbance(String load, String historyPrefix) {
      this.load = load;
      this.historyPrefix = historyPrefix;
    }

    /** The name of this load's operation file, without the extension. */
    public String load() {
      return load;
    }

    /** Returns the name of a partition's history file. */
    public String history(int partition) {
      return historyPrefix + partition + ".history";
    }
  }

  /**
   * The bytes that servers and clients sent between zones, in both directions, while {@code
   * payload} bytes were appended.
   */
  public record CrossZoneBytes(long servers, long clients, long payload) {}

  /**
   * The node that a fault hit, with the partitions that it led and followed just before the fault.
   * In a zone loss, the node represents its whole zone.
   */
  public record Victim(int node, List<Integer> led, List<Integer> followed) {
    /** Returns all partitions of the topic, because every node has a replica of each partition. */
    public List<Integer> partitions() {
      return Stream.concat(led.stream(), followed.stream()).toList();
    }
  }

  /** A period in which one node was paused repeatedly. */
  public record Pauses(Victim victim, long fromNs, long untilNs, boolean leaderMoved) {}

  /**
   * One failure trial. The failure was injected at {@code injectedNs} and lasted until {@code
   * healedNs}.
   */
  public record Trial(
      DeploymentPlan.Event event,
      Victim victim,
      long fromNs,
      long injectedNs,
      long healedNs,
      String evidence) {}
}
