/** Figures, tables, the chart and raw-data checks of the distance experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.distance.report;

import org.jspecify.annotations.NullMarked;
