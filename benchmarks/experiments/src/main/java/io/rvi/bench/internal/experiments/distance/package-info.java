/**
 * Measures latency against the round trip between nodes, for the backends and both baseline rules.
 * Start with {@code DistanceExperiment}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.distance;

import org.jspecify.annotations.NullMarked;
