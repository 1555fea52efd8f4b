/**
 * Derives the figures, tables and chart of the rate experiment, and checks its raw data. Start with
 * {@code RateAnalysis}. {@code RateClimb} decides which rates a cluster is offered.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.rate;

import org.jspecify.annotations.NullMarked;
