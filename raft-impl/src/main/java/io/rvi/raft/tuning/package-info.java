/**
 * Changes behavior of Ratis that no Ratis key controls. It removes an fsync that no request waits
 * for and gRPC's thread handoffs, replaces the writer of the vote file, and adjusts the election
 * timeouts of running replicas. This is the only package that uses Ratis's private members. Read
 * {@link io.rvi.raft.tuning.RatisInternals} first, which lists them.
 */
@NullMarked
package io.rvi.raft.tuning;

import org.jspecify.annotations.NullMarked;
