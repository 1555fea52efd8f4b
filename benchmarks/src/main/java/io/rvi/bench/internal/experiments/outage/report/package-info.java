/** Figures, tables, chart and raw checks of the outage experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.outage.report;

import org.jspecify.annotations.NullMarked;
