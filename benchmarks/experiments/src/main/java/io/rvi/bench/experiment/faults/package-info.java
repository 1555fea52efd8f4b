/**
 * Injects a user-defined fault schedule under load, and checks the resulting history. Start with
 * {@code FaultsExperiment}.
 *
 * <p>The load lasts for {@code duration} or until 2 s after the last fault is healed, whichever is
 * later.
 *
 * <p>Each trial runs producers and a reader against a fresh cluster, and records every operation.
 * The history checker then compares that history with the final contents of the log.
 */
@NullMarked
package io.rvi.bench.experiment.faults;

import org.jspecify.annotations.NullMarked;
