/**
 * Derives the figures, tables and chart of the distance experiment, and checks its raw data. Start
 * with {@code DistanceAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.distance;

import org.jspecify.annotations.NullMarked;
