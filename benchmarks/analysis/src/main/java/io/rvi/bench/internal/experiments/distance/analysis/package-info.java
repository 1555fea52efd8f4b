/** Figures, tables, the chart and raw-data checks of the distance experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.distance.analysis;

import org.jspecify.annotations.NullMarked;
