/** Figures, tables, charts and raw checks of the latency experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.latency.report;

import org.jspecify.annotations.NullMarked;
