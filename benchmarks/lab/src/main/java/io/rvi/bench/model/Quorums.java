package io.rvi.bench.model;

/**
 * A leader-based quorum protocol. As in Flexible Paxos, the only requirement is that every election
 * quorum intersects every write quorum. As in Spanner, a witness votes in both kinds of quorum, but
 * cannot lead and keeps no full copy.
 *
 * @param replicas the number of voters, including witnesses
 * @param witnesses the number of witnesses, less than {@code replicas}
 * @param write the number of acknowledgements that commit a record, including the leader's
 * @param election the number of votes that elect a leader, including the candidate's own
 */
public record Quorums(int replicas, int witnesses, int write, int election) {
  static Quorums majority(int replicas) {
    return new Quorums(replicas, 0, replicas / 2 + 1, replicas / 2 + 1);
  }

  int fullReplicas() {
    return replicas - witnesses;
  }

  /**
   * Returns how many replicas may lose power without the loss of an acknowledged record, if
   * replicas do not fsync. Unlike a replica that lost its disk, a replica that lost power still
   * votes. Every election quorum must therefore include a replica that has the record and did not
   * lose power.
   */
  int unsyncedPowerLosses() {
    return Math.min(write + election - replicas, fullReplicas()) - 1;
  }

  /**
   * Returns the number of failures that these quorums tolerate. The result takes into account that
   * the leader may be among the crashed nodes, and that witnesses do not keep old records.
   */
  Tolerance tolerance() {
    int spareCopies = fullReplicas() - 1;
    return new Tolerance(
        Math.min(replicas - Math.max(write, election), spareCopies),
        Math.min(write - 1, spareCopies),
        spareCopies);
  }
}
