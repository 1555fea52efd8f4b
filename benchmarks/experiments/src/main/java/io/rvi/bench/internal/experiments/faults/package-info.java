/**
 * Injects a user-defined fault schedule under load, and checks the resulting history. Start with
 * {@code FaultsExperiment}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.faults;

import org.jspecify.annotations.NullMarked;
