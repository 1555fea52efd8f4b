package io.rvi.bench.model.internal;

import io.rvi.bench.model.Tolerance;

/**
 * A leader-based quorum protocol. As in Flexible Paxos, only election quorums must intersect write
 * quorums. As in Spanner, a witness votes in both but cannot lead and keeps no full copy.
 *
 * @param replicas all voters, witnesses included
 * @param witnesses fewer than {@code replicas}
 * @param write acknowledgements that commit a record, the leader's included
 * @param election votes that elect a leader, its own included
 */
public record Quorums(int replicas, int witnesses, int write, int election) {
  static Quorums majority(int replicas) {
    return new Quorums(replicas, 0, replicas / 2 + 1, replicas / 2 + 1);
  }

  int fullReplicas() {
    return replicas - witnesses;
  }

  /**
   * Returns how many power losses cannot destroy an acknowledged record if replicas do not fsync.
   * Unlike a replica that lost its disk, a replica that lost power still votes. Every election
   * quorum must therefore include a replica that has the record and did not lose power.
   */
  int unsyncedPowerLosses() {
    return Math.min(write + election - replicas, fullReplicas()) - 1;
  }

  /**
   * Returns the number of failures that these quorums tolerate. The crashes may include the leader,
   * and only full replicas hold old records.
   */
  Tolerance tolerance() {
    int spareCopies = fullReplicas() - 1;
    return new Tolerance(
        Math.min(replicas - Math.max(write, election), spareCopies),
        Math.min(write - 1, spareCopies),
        spareCopies);
  }
}
