/** Figures, tables, chart and raw-data checks of the rate experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.rate.report;

import org.jspecify.annotations.NullMarked;
