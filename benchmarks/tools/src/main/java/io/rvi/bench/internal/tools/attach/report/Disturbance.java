package io.rvi.bench.internal.tools.attach.report;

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
 * @param course null in version 1, whose figures therefore keep their earlier rules
 */
public record Disturbance(
    long beginNs,
    long endNs,
    List<Change> changes,
    boolean throttled,
    @Nullable Commands commands,
    long lost,
    @Nullable Course course) {
  /** How two successive views of the topic and its brokers differ. Version 1 has no roles. */
  public record Change(
      long atNs,
      List<Integer> left,
      List<Integer> joined,
      int leaders,
      int inSyncSets,
      @Nullable Roles roles) {
    /** Whether more happened than leader moves, which clusters make routinely. */
    public boolean affectsReplicas() {
      return left.size() + joined.size() + inSyncSets > 0;
    }
  }

  /** The brokers that gave up a leadership, left an in-sync set, or entered one. */
  public record Roles(
      List<Integer> formerLeaders, List<Integer> fellBehind, List<Integer> caughtUp) {}

  /**
   * The longest stall of some partitions of one leader that ended together.
   *
   * @param broker led them when it began
   * @param isOpen whether the load ended first
   * @param isOwn whether rvi itself was paused for much of it
   */
  public record Stall(
      long endNs, long lengthNs, int broker, int partitions, boolean isOpen, boolean isOwn) {}

  /**
   * What else the timeline shows.
   *
   * @param startedAt the clock time of the load's start, in ISO 8601 with an offset
   * @param healNs when the heal started; null for a watch
   * @param unwatched the brokers that led no partition at the beginning
   * @param damage what the cluster still lacked at the end, in words; null if it recovered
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

  /** Whether the cluster was not seen to recover. */
  public boolean endedDegraded() {
    return commands == null ? course != null && course.damage() != null : !commands.recovered();
  }

  /**
   * The outcome of the user's fault and heal commands.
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

  /** The prefix of its metric names, which is also the name of its file of operations. */
  public String label() {
    return commands == null ? "watch" : "fault";
  }
}
