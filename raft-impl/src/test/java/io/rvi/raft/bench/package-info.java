/**
 * Manually run benchmarks of this backend's memory footprint and restart time. {@code
 * CONTRIBUTING.md} shows how to run such programs.
 */
@NullMarked
package io.rvi.raft.bench;

import org.jspecify.annotations.NullMarked;
