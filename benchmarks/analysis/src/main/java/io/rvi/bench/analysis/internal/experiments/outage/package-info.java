/** Figures, tables, chart and raw-data checks of the outage experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.outage;

import org.jspecify.annotations.NullMarked;
