/**
 * Extends Ratis's gRPC transport. The extensions work around defects in that transport, share
 * heartbeats between Raft groups, and confirm leadership for linearizable reads.
 */
@NullMarked
package io.rvi.raft.transport;

import org.jspecify.annotations.NullMarked;
