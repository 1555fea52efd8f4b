/**
 * The data types for experiment plans, results (called findings) and tables. The code that runs and
 * analyses experiments is in the {@code internal} packages. Start with {@link
 * io.rvi.bench.experiment.Plan}, and then read {@link io.rvi.bench.experiment.Findings}.
 */
@NullMarked
package io.rvi.bench.experiment;

import org.jspecify.annotations.NullMarked;
