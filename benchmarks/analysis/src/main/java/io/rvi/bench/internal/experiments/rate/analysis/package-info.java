/** Figures, tables, chart and raw-data checks of the rate experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.rate.analysis;

import org.jspecify.annotations.NullMarked;
