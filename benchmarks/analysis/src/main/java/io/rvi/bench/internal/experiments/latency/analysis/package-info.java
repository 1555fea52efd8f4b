/** Figures, tables, charts and raw-data checks of the latency experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.latency.analysis;

import org.jspecify.annotations.NullMarked;
