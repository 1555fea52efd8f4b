/**
 * Extends Ratis's gRPC transport with workarounds for its defects, heartbeats shared between
 * groups, and leadership checks for linearizable reads.
 */
@NullMarked
package io.rvi.raft.transport;

import org.jspecify.annotations.NullMarked;
