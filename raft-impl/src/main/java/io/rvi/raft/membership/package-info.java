/**
 * Founds groups, and makes their replicas, voters and leaders match the catalog. Read {@link
 * io.rvi.raft.membership.ReplicaReconciler} first.
 */
@NullMarked
package io.rvi.raft.membership;

import org.jspecify.annotations.NullMarked;
