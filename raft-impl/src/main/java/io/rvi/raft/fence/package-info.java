/**
 * The corrections to Ratis's leader and follower that the transport applies. Read {@link
 * io.rvi.raft.fence.FencedServer} first. {@link io.rvi.raft.fence.ReplicaChecks} and {@link
 * io.rvi.raft.fence.LeadershipChecks} declare what the transport needs from its node.
 */
@NullMarked
package io.rvi.raft.fence;

import org.jspecify.annotations.NullMarked;
