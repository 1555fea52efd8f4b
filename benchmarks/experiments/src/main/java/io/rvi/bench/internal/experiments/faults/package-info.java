/**
 * Injects a user-defined fault schedule under load, and checks the resulting history. Start with
 * {@code FaultsExperiment}.
 *
 * <p>The load lasts for {@code duration} or until 2 s after the last fault is healed, whichever is
 * later.
 */
@NullMarked
package io.rvi.bench.internal.experiments.faults;

import org.jspecify.annotations.NullMarked;
