/** Figures, tables, chart and raw-data checks of the slow-follower experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.slow.analysis;

import org.jspecify.annotations.NullMarked;
