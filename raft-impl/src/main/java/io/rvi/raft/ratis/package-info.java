/**
 * Changes Ratis behavior that no Ratis setting controls. This package replaces the writers of the
 * log's segments and of the vote file, removes thread handoffs, adjusts the election timeouts of
 * running replicas, and bounds what Ratis keeps of a log in memory. It decides which appends a
 * network thread may handle itself. It also disables Ratis's metrics, which this project does not
 * read, and which would add overhead to every append.
 *
 * <p>Only this package uses Ratis's private members. {@code Members} lists them, and {@link
 * io.rvi.raft.ratis.RatisInternals} checks them at startup.
 */
@NullMarked
package io.rvi.raft.ratis;

import org.jspecify.annotations.NullMarked;
