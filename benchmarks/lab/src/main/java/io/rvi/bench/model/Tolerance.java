package io.rvi.bench.model;

/**
 * How many failures a replicated log tolerates. These three numbers are often conflated.
 *
 * @param writesResume W: the number of crashes after which appends resume without intervention
 * @param permanentLoss L: the number of permanent node losses that a record survives if it was
 *     acknowledged with the fewest copies allowed
 * @param permanentLossFull L_full: the number of permanent node losses that a record survives once
 *     every replica has it
 */
public record Tolerance(int writesResume, int permanentLoss, int permanentLossFull) {
  /**
   * Returns the tolerance of a majority quorum. With an even number of replicas, L exceeds W: the
   * data survives the extra failure, but an operator must bring it back into service.
   *
   * @param replicas n, 1 or more
   */
  public static Tolerance ofMajority(int replicas) {
    requireReplicas(replicas);
    int quorum = replicas / 2 + 1;
    return new Tolerance(replicas - quorum, quorum - 1, replicas - 1);
  }

  /**
   * Returns the tolerance of ISR.
   *
   * @param replicas n, 1 or more
   * @param minInSync m, 1 to n; writes are refused while the ISR is smaller
   */
  public static Tolerance ofInSyncSet(int replicas, int minInSync) {
    requireReplicas(replicas);
    if (minInSync < 1 || minInSync > replicas) {
      throw new IllegalArgumentException(
          "min.insync.replicas is 1 to " + replicas + ", not " + minInSync);
    }
    return new Tolerance(replicas - minInSync, minInSync - 1, replicas - 1);
  }

  private static void requireReplicas(int replicas) {
    if (replicas < 1) {
      throw new IllegalArgumentException("replicas are 1 or more, not " + replicas);
    }
  }
}
