/** Figures, tables, chart and raw-data checks of the slow-follower experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.slow;

import org.jspecify.annotations.NullMarked;
