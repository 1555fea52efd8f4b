/** Figures, tables, charts and raw-data checks of the tolerance experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.tolerance.analysis;

import org.jspecify.annotations.NullMarked;
