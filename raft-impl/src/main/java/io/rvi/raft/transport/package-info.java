/**
 * Extends Ratis's gRPC transport, and declares what either transport needs from its node: {@link
 * io.rvi.raft.transport.ReplicaChecks} and {@link io.rvi.raft.transport.LeadershipChecks}. For
 * gRPC, read {@link io.rvi.raft.transport.PacedGrpc} first.
 */
@NullMarked
package io.rvi.raft.transport;

import org.jspecify.annotations.NullMarked;
