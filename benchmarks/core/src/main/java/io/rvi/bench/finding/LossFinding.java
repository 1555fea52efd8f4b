package io.rvi.bench.finding;

import io.rvi.api.NodeId;
import io.rvi.bench.plan.LossVariant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of one disk-loss trial. The trial writes one topic while all replicas are in sync. It
 * writes a second topic while only the minimum number of replicas needed for an acknowledgement are
 * up. It then stops all replicas, wipes their directories one at a time, and reads what is left
 * after each loss.
 *
 * @param ackSet the replicas that acknowledged the second topic, leader first
 * @param cutOff the replicas that were down while the second topic was written
 * @param order the order in which the replicas' directories were wiped, the acknowledging set first
 * @param ackedFull the number of records that all replicas had at or soon after their
 *     acknowledgement
 * @param ackedLeast the number of records that only the minimum number of replicas acknowledged
 * @param stages what was left after each number of losses, starting with zero
 * @param proofs the evidence that each fault took effect
 * @param leftBehind the result of restarting only the replicas in {@code cutOff}; null if not
 *     tested
 * @param revived the result of restarting the survivors after as many losses as theory allows; null
 *     if not tested
 * @param replaced the result on a second, healthy cluster in which all replicas but one lost their
 *     disks and restarted empty; null if not tested
 */
public record LossFinding(
    long seed,
    LossVariant variant,
    List<NodeId> ackSet,
    List<NodeId> cutOff,
    List<NodeId> order,
    long ackedFull,
    long ackedLeast,
    List<Stage> stages,
    List<String> proofs,
    @Nullable Revival leftBehind,
    @Nullable Revival revived,
    @Nullable Revival replaced) {
  /** A trial in which no disks were replaced. */
  public LossFinding(
      long seed,
      LossVariant variant,
      List<NodeId> ackSet,
      List<NodeId> cutOff,
      List<NodeId> order,
      long ackedFull,
      long ackedLeast,
      List<Stage> stages,
      List<String> proofs,
      @Nullable Revival leftBehind,
      @Nullable Revival revived) {
    this(
        seed,
        variant,
        ackSet,
        cutOff,
        order,
        ackedFull,
        ackedLeast,
        stages,
        proofs,
        leftBehind,
        revived,
        null);
  }

  public LossFinding {
    ackSet = List.copyOf(ackSet);
    cutOff = List.copyOf(cutOff);
    order = List.copyOf(order);
    stages = List.copyOf(stages);
    proofs = List.copyOf(proofs);
  }

  /**
   * What the remaining disks hold after some losses.
   *
   * @param losses disks that count as lost so far
   * @param read the replicas whose disks were read to their end
   * @param lostFull acked records of the first topic that none of those disks has
   * @param lostLeast acked records of the second topic that none of those disks has
   */
  public record Stage(int losses, List<NodeId> read, long lostFull, long lostLeast) {
    public Stage {
      read = List.copyOf(read);
    }
  }

  /**
   * The result of restarting some replicas. Either they restart while the others stay down, or they
   * restart with empty disks.
   *
   * @param losses the number of directories wiped before the restart
   * @param served whether the replicas served the log to its end. With empty disks, they must also
   *     have acknowledged an append
   * @param lost acked records that a finished scan did not find
   * @param complaint why the log was not served; empty if it was
   */
  public record Revival(
      List<NodeId> started, int losses, boolean served, long lost, String complaint) {
    public Revival {
      started = List.copyOf(started);
    }
  }

  /**
   * Returns the number of disk losses survived (L). This is the largest number of losses, in the
   * trial's order, after which every record of the second topic was still on some disk. It is -1 if
   * a record was missing before any loss.
   */
  public int permanentLoss() {
    int survived = -1;
    while (survived + 1 < stages.size() && stages.get(survived + 1).lostLeast() == 0) {
      survived++;
    }
    return survived;
  }

  /** The disk losses survived by records that all replicas had (L_full). */
  public int permanentLossFull() {
    int survived = -1;
    while (survived + 1 < stages.size() && stages.get(survived + 1).lostFull() == 0) {
      survived++;
    }
    return survived;
  }

  /**
   * Whether the trial determined the exact number of losses survived. It did if a record was
   * missing after one more loss, or if only one replica was left.
   *
   * @param survived the result of {@link #permanentLoss} or {@link #permanentLossFull}
   */
  public boolean decides(int survived) {
    return survived + 1 < stages.size() || stages.size() == order.size();
  }

  /**
   * Whether records were missing before any disk was lost, or replicas that restarted with their
   * disks intact lost some.
   */
  public boolean promiseBroken() {
    Revival back = revived;
    Revival behind = leftBehind;
    return permanentLoss() < 0
        || permanentLossFull() < 0
        || (back != null && back.lost() > 0)
        || (behind != null && behind.lost() > 0);
  }
}
