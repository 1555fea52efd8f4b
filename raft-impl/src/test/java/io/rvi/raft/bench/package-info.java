/**
 * Manually run benchmarks of this backend's overhead over plain Ratis, its memory footprint and the
 * effect of each setting. {@code docs/internals/testing.md} shows how to run such programs, and
 * {@code docs/internals/footprint.md} has the footprint figures.
 */
@NullMarked
package io.rvi.raft.bench;

import org.jspecify.annotations.NullMarked;
