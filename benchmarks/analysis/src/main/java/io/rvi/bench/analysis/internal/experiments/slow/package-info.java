/**
 * Derives the figures, tables and chart of the slow-follower experiment, judges its claims and
 * checks its raw data. Start with {@code SlowAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.slow;

import org.jspecify.annotations.NullMarked;
