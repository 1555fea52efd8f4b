/** Figures, tables, charts and raw-data checks of the deployment experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.deployment.analysis;

import org.jspecify.annotations.NullMarked;
