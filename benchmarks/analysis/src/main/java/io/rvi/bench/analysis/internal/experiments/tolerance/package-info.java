/**
 * Derives the figures, tables and charts of the failure tolerance experiment, judges its claims and
 * checks its raw data. Start with {@code ToleranceAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.tolerance;

import org.jspecify.annotations.NullMarked;
