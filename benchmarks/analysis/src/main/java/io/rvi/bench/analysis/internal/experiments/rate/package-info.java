/** Figures, tables, chart and raw-data checks of the rate experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.rate;

import org.jspecify.annotations.NullMarked;
