/**
 * Declares what the transport needs from its node: {@link io.rvi.raft.transport.ReplicaChecks} and
 * {@link io.rvi.raft.transport.LeadershipChecks}.
 */
@NullMarked
package io.rvi.raft.transport;

import org.jspecify.annotations.NullMarked;
