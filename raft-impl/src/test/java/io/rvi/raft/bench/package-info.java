/**
 * Manually run benchmarks of this backend's memory footprint and restart time. {@code
 * docs/internals/testing.md} shows how to run such programs, and {@code
 * docs/internals/footprint.md} has the footprint figures.
 */
@NullMarked
package io.rvi.raft.bench;

import org.jspecify.annotations.NullMarked;
