/**
 * Injects a seeded schedule of overlapping faults into a multi-process cluster. Start with {@code
 * OverlappingFaultsTest}, and then read {@code Campaign}.
 */
@NullMarked
package io.rvi.bench.overlap;

import org.jspecify.annotations.NullMarked;
