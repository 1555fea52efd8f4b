/**
 * Decides whether a replica may stand for election, and adjusts its election timeouts. Read {@link
 * io.rvi.raft.election.ElectionGuard} first.
 */
@NullMarked
package io.rvi.raft.election;

import org.jspecify.annotations.NullMarked;
