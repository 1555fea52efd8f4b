/**
 * Opens, repairs, hands over and closes the replicas of one node, and tracks their commit points
 * and memory. Read {@link io.rvi.raft.replica.LocalReplicas} first.
 */
@NullMarked
package io.rvi.raft.replica;

import org.jspecify.annotations.NullMarked;
