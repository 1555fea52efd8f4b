/** Figures, tables, charts and raw-data checks of the latency experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.latency.report;

import org.jspecify.annotations.NullMarked;
