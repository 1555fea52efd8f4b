/** Measures the effect of delaying, pausing or partitioning followers under load. */
@NullMarked
package io.rvi.bench.internal.experiments.slow;

import org.jspecify.annotations.NullMarked;
