/**
 * Derives the figures, tables and chart of the outage experiment, judges its claims and checks its
 * raw data. Start with {@code OutageAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.outage;

import org.jspecify.annotations.NullMarked;
