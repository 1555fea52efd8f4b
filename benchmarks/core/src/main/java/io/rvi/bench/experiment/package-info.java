/**
 * The data types for experiment plans, results (called findings) and tables. This package also has
 * thin facades that keep previously released entry points working. The code that runs and analyses
 * experiments is in the {@code internal} packages. Start with {@link io.rvi.bench.experiment.Plan},
 * and then read {@link io.rvi.bench.experiment.Findings}.
 */
@NullMarked
package io.rvi.bench.experiment;

import org.jspecify.annotations.NullMarked;
