/** Injects a seeded schedule of overlapping faults into a multi-process cluster. */
@NullMarked
package io.rvi.bench.overlap;

import org.jspecify.annotations.NullMarked;
