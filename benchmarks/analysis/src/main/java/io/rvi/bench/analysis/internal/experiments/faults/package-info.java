/**
 * Builds the results table and the derived data files of the fault-injection trials. Start with
 * {@code FaultsAnalysis}.
 */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.faults;

import org.jspecify.annotations.NullMarked;
