package io.rvi.bench.internal.experiments.attach.analysis;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One load during a fault or a watched maintenance. Times are since the start of the load, whose
 * appends go to the partitions in turn.
 *
 * @param beginNs when the fault's command started, or the watch began; the load before that is the
 *     control
 * @param changes those of the topic's placement, up to a limit
 * @param throttled whether a quota delayed the load, which ended it
 * @param commands null for a watch
 * @param lost the acknowledged records that were missing afterwards
 */
public record Disturbance(
    long beginNs,
    long endNs,
    List<Change> changes,
    boolean throttled,
    @Nullable Commands commands,
    long lost) {
  /** How two successive views of the topic and its brokers differ. */
  public record Change(
      long atNs, List<Integer> left, List<Integer> joined, int leaders, int inSyncSets) {}

  /**
   * What became of the user's commands.
   *
   * @param resumed whether every partition acknowledged again before the heal
   * @param absentReplicas the most replicas that a partition lacked at that time
   * @param recovered whether all replicas were in sync and acknowledged after the heal
   */
  public record Commands(
      int faultExitCode,
      int healExitCode,
      boolean resumed,
      int absentReplicas,
      boolean recovered) {}

  /** Starts its figures' metrics, and names its file of operations. */
  public String label() {
    return commands == null ? "watch" : "fault";
  }
}
