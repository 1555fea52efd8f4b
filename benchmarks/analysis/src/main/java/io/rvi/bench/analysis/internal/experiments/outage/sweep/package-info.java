/**
 * Defines the findings of the {@code detection} experiment, derives its figures and tables, and
 * checks its raw data. Start with {@code DetectionAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.outage.sweep;

import org.jspecify.annotations.NullMarked;
