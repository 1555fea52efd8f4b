/**
 * Derives the figures, tables and charts of the latency experiment, judges its claims and checks
 * its raw data. Start with {@code LatencyAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.latency;

import org.jspecify.annotations.NullMarked;
