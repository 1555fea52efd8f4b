/** Figures, tables, charts and raw-data checks of the tolerance experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.tolerance;

import org.jspecify.annotations.NullMarked;
