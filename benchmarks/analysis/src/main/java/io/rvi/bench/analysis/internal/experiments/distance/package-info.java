/** Figures, tables, the chart and raw-data checks of the distance experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.distance;

import org.jspecify.annotations.NullMarked;
