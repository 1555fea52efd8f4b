package io.rvi.bench.attach;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One load during a fault or a watched maintenance. Times are measured from the start of the load.
 * Its appends go to the partitions round robin.
 *
 * @param beginNs when the fault command started or the watch began; the load before that time is
 *     the control
 * @param changes the changes in the topic's placement, up to a maximum number
 * @param throttled whether a quota throttled the load and thereby ended it
 * @param commands the outcome of the fault and heal commands, or null for a watch
 * @param lost the number of acknowledged records that were missing afterwards
 * @param course further timeline data; null in format version 1, whose figures are therefore still
 *     derived by the earlier rules
 */
public record Disturbance(
    long beginNs,
    long endNs,
    List<Change> changes,
    boolean throttled,
    @Nullable Commands commands,
    long lost,
    @Nullable Course course) {
  /**
   * How two successive views of the topic and its brokers differ. {@code roles} is null in format
   * version 1.
   */
  public record Change(
      long atNs,
      List<Integer> left,
      List<Integer> joined,
      int leaders,
      int inSyncSets,
      @Nullable Roles roles) {
    /**
     * Whether brokers or in-sync sets changed. Leader moves do not count, because clusters make
     * them routinely.
     */
    public boolean affectsReplicas() {
      return left.size() + joined.size() + inSyncSets > 0;
    }
  }

  /** The brokers that lost the leadership of a partition, left an ISR, or joined an ISR. */
  public record Roles(
      List<Integer> formerLeaders, List<Integer> fellBehind, List<Integer> caughtUp) {}

  /**
   * The longest stall among partitions that had the same leader and resumed together.
   *
   * @param broker the broker that led the partitions when the stall began
   * @param isOpen whether the load ended before the stall did
   * @param isOwn whether rvi itself was paused for much of the stall
   */
  public record Stall(
      long endNs, long lengthNs, int broker, int partitions, boolean isOpen, boolean isOwn) {}

  /**
   * Further data for the timeline of a disturbance.
   *
   * @param startedAt the clock time of the load's start, in ISO 8601 with an offset
   * @param healNs when the heal started; null for a watch
   * @param unwatched the brokers that led no partition at the beginning
   * @param damage a description of the problems that remained at the end, or null if the cluster
   *     recovered
   * @param isHealthUnknown whether the last request for the health of all topics failed
   * @param closedNs when rvi closed its producers; 0 in version 2
   */
  public record Course(
      String startedAt,
      @Nullable Long healNs,
      List<Stall> stalls,
      List<Integer> unwatched,
      @Nullable String damage,
      boolean isHealthUnknown,
      long closedNs) {}

  /** Whether the disturbance ended without rvi seeing the cluster recover. */
  public boolean endedDegraded() {
    return commands == null ? course != null && course.damage() != null : !commands.recovered();
  }

  /**
   * The outcome of the user's fault and heal commands.
   *
   * @param resumed whether every partition acknowledged appends again before the heal
   * @param absentReplicas the highest number of replicas that any partition lacked just before the
   *     heal
   * @param recovered whether all replicas were in sync, and appends were acknowledged, after the
   *     heal
   */
  public record Commands(
      int faultExitCode,
      int healExitCode,
      boolean resumed,
      int absentReplicas,
      boolean recovered) {}

  /**
   * Returns the prefix of the disturbance's metric names, which is also the name of its operations
   * file.
   */
  public String label() {
    return commands == null ? "watch" : "fault";
  }
}
