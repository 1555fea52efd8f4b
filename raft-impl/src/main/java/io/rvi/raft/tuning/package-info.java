/**
 * Changes Ratis behavior that no Ratis setting controls. This package skips an fsync that no
 * request waits for, replaces the writer of the vote file, and adjusts the election timeouts of
 * running replicas. Only this package and its subpackage use Ratis's private members. {@link
 * io.rvi.raft.tuning.internal.Members} lists them, and {@link io.rvi.raft.tuning.RatisInternals}
 * checks them at startup.
 */
@NullMarked
package io.rvi.raft.tuning;

import org.jspecify.annotations.NullMarked;
