package io.rvi.isr.protocol;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Computes the high watermark (R6): a record is committed once every electable replica has it.
 *
 * <p>Unlike Raft's commit index, the high watermark can advance without a record from the leader's
 * own epoch. A committed record is on all ISR members, not just a majority, so no electable replica
 * lacks it.
 */
public final class HighWatermark {
  private HighWatermark() {}

  /**
   * Returns the lowest of the members' {@code counted} offsets, or -1 if any member's offset is
   * unknown.
   *
   * @param members the maximal ISR (the union of the stored ISR and any proposed ones); not empty
   * @param counted a function that returns the offset up to which a member's log counts towards a
   *     commit, or -1 if it is unknown
   */
  public static long over(List<Member> members, ToLongFunction<Member> counted) {
    long min = Long.MAX_VALUE;
    for (int i = 0; i < members.size(); i++) {
      min = Math.min(min, counted.applyAsLong(members.get(i)));
    }
    return min;
  }

  /**
   * Whether the high watermark may advance. It is frozen while the ISR is smaller than {@code
   * required}, so that the replicas that just left still have every committed record (KIP-966). It
   * is also frozen while any replica outside the maximal ISR is electable, because commits do not
   * wait for that replica.
   */
  public static boolean mayMove(IsrState isr, int required) {
    return isr.committed().size() >= required && isr.electableOutside().isEmpty();
  }

  /** The minimum ISR size: {@code min.insync.replicas}, capped at the number of replicas. */
  public static int required(int minInsyncReplicas, int replicas) {
    return Math.min(minInsyncReplicas, Math.max(1, replicas));
  }
}
