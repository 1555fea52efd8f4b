/** Figures, tables, chart and raw-data checks of the outage experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.outage.analysis;

import org.jspecify.annotations.NullMarked;
