/** A seeded campaign of overlapping faults on a cluster of processes. */
@NullMarked
package io.rvi.bench.overlap;

import org.jspecify.annotations.NullMarked;
