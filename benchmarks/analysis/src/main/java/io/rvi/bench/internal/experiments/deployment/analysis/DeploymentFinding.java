package io.rvi.bench.internal.experiments.deployment.analysis;

import io.rvi.bench.experiment.AckAudit;
import io.rvi.bench.experiment.LoadFinding;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one cluster recorded. Parts that it did not reach are null or empty. Latencies under pauses
 * and stalls are derived from the disturbed load's operations, whose clock the times here refer to.
 *
 * @param audits of the disturbed load, by partition
 */
public record DeploymentFinding(
    String cell,
    int fork,
    @Nullable LoadFinding load,
    @Nullable CrossZoneBytes bytes,
    @Nullable Pauses pauses,
    List<Trial> trials,
    List<AckAudit> audits,
    @Nullable String failure) {
  /** The name of the files of operations without a fault. */
  public static final String STEADY = "deployment-steady";

  /** The same under pauses and failures. */
  public static final String DISTURBED = "deployment-disturbed";

  /** The file of a partition's history. */
  public static String history(int partition) {
    return "deployment-" + partition + ".history";
  }

  /** Bytes between zones, in both directions, while so many payload bytes were appended. */
  public record CrossZoneBytes(long servers, long clients, long payload) {}

  /** The partitions that a node led and followed just before its fault. */
  public record Victim(int node, List<Integer> led, List<Integer> followed) {
    /** All partitions, since every node holds a replica of each. */
    public List<Integer> partitions() {
      return Stream.concat(led.stream(), followed.stream()).toList();
    }
  }

  /** A period in which one node was paused again and again. */
  public record Pauses(Victim victim, long fromNs, long untilNs, boolean leaderMoved) {}

  /** One failure, which took effect at {@code injectedNs} and lasted until {@code healedNs}. */
  public record Trial(
      DeploymentPlan.Event event,
      Victim victim,
      long fromNs,
      long injectedNs,
      long healedNs,
      String evidence) {}
}
