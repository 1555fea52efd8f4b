/** Figures, tables, charts and raw-data checks of the deployment experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.deployment;

import org.jspecify.annotations.NullMarked;
