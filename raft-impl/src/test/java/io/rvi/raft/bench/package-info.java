/**
 * Manually run benchmarks of this backend's overhead over plain Ratis, its memory footprint and the
 * effect of each setting. {@code docs/backend-costs.md} has the commands and the figures.
 */
@NullMarked
package io.rvi.raft.bench;

import org.jspecify.annotations.NullMarked;
