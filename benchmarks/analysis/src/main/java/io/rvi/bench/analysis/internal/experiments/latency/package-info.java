/** Figures, tables, charts and raw-data checks of the latency experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.latency;

import org.jspecify.annotations.NullMarked;
