/**
 * Disables Ratis's metrics, which nothing here reads and which would add overhead to every append.
 */
@NullMarked
package io.rvi.raft.metrics;

import org.jspecify.annotations.NullMarked;
