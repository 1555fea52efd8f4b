package io.rvi.bench.finding;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.rvi.api.NodeId;
import io.rvi.bench.load.OutcomeCounts;
import io.rvi.bench.plan.CrashVariant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of a crash trial, which kills replicas under load, restarts them and reads all
 * records back.
 *
 * @param kills the kills in order; empty if replicas were killed simultaneously
 * @param audit the checker's verdict on the trial's history
 * @param counts the load's operations by outcome
 * @param restartedAfterMs the time from the first restart to the first append that committed after
 *     it
 * @param variant how replicas were killed; null in bundles that predate variants
 * @param seed the seed that chose the victims; null in bundles that predate variants
 * @param crowds the groups that were killed together and then restarted; null in bundles that
 *     predate variants
 * @param refusal the errors that a client got while writes were stopped; null if not tested
 * @param follower a follower that was killed and restored before the other kills; null if none was
 * @param ratePerSecond the rate of the load; null in bundles older than rules version 6 (see {@code
 *     Plan.RULES})
 * @param undecided why the trial could not determine the number of crashes survived; null if it
 *     could
 * @param earlier the earlier attempts at this trial, which were undecided or contradicted theory.
 *     Each ran on its own cluster. Null if there were none
 * @param leaders leaders that were killed and restored before the other kills; null if none were
 * @param healthyGapNs the longest gap between acknowledgements before the first kill, for
 *     comparison with the write stalls that kills cause. It is null if the trial timed no such
 *     stall, and before rules version 16
 */
public record CrashFinding(
    List<Kill> kills,
    AckAudit audit,
    OutcomeCounts counts,
    long restartedAfterMs,
    @Nullable CrashVariant variant,
    @Nullable Long seed,
    @Nullable List<Crowd> crowds,
    @Nullable Refusal refusal,
    @Nullable Kill follower,
    @Nullable Double ratePerSecond,
    @Nullable String undecided,
    @Nullable List<CrashFinding> earlier,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Kill> leaders,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long healthyGapNs) {
  public CrashFinding {
    kills = List.copyOf(kills);
    crowds = crowds == null ? null : List.copyOf(crowds);
    earlier = earlier == null ? null : List.copyOf(earlier);
    leaders = leaders == null || leaders.isEmpty() ? null : List.copyOf(leaders);
  }

  /**
   * Returns every kill of a single replica in this trial, in order. It includes the replicas that
   * were restored before the other kills.
   */
  public List<Kill> allKills() {
    return Stream.of(
            Stream.ofNullable(leaders).flatMap(List::stream),
            Stream.ofNullable(follower),
            kills.stream())
        .flatMap(some -> some)
        .toList();
  }

  /**
   * Returns the earlier trials in order, followed by this one. A record lost in any of them counts
   * as lost.
   */
  public List<CrashFinding> allTrials() {
    return Stream.concat(Stream.ofNullable(earlier).flatMap(List::stream), Stream.of(this))
        .toList();
  }

  /**
   * The crashes survived (W): the largest number of killed replicas for which writes resumed,
   * provided that they also resumed for every smaller number tried. It is meaningless if {@link
   * #undecided} is set.
   */
  public int writesResume() {
    if (crowds != null && !crowds.isEmpty()) {
      return crowdsThatResumed(crowds);
    }
    int resumed = 0;
    while (resumed < kills.size() && Boolean.TRUE.equals(kills.get(resumed).resumed())) {
      resumed++;
    }
    return resumed;
  }

  private static int crowdsThatResumed(List<Crowd> crowds) {
    int stopped =
        crowds.stream()
            .filter(crowd -> !crowd.resumed())
            .mapToInt(crowd -> crowd.nodes().size())
            .min()
            .orElse(Integer.MAX_VALUE);
    return crowds.stream()
        .filter(Crowd::resumed)
        .mapToInt(crowd -> crowd.nodes().size())
        .filter(size -> size < stopped)
        .max()
        .orElse(0);
  }

  /**
   * A group of replicas that were killed at the same time.
   *
   * @param leader whether the leader was among them
   * @param atMs the time since the start of the load
   * @param resumed whether an append that was sent after the kill committed in time
   * @param outageNs the time from the last acknowledgement before the kill to the first one after
   *     it; null unless {@code resumed}
   * @param proof the evidence that the replicas were down
   */
  public record Crowd(
      List<NodeId> nodes,
      boolean leader,
      long atMs,
      boolean resumed,
      @Nullable Long outageNs,
      String proof) {
    public Crowd {
      nodes = List.copyOf(nodes);
    }
  }

  /**
   * The responses that a client got while the leader was up and too many other replicas were down.
   *
   * @param down the number of replicas that were down
   * @param append the append's error code; empty if it was committed
   * @param read the read's error code; empty if it succeeded
   */
  public record Refusal(int down, String append, String read) {}

  /**
   * The kill of one replica.
   *
   * @param leader whether the replica led the partition
   * @param downAfter the number of replicas that were down after this kill
   * @param atMs the time since the start of the load
   * @param resumed whether an append that was sent after the kill committed; null if writes had
   *     already stopped, or if the trial could not decide
   * @param outageNs the time from the last acknowledgement before the kill to the first one after
   *     it; null unless {@code resumed}
   * @param proof the evidence that the replica was down; null in older bundles
   */
  public record Kill(
      NodeId node,
      boolean leader,
      int downAfter,
      long atMs,
      @Nullable Boolean resumed,
      @Nullable Long outageNs,
      @Nullable String proof) {}
}
