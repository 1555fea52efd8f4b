/** Figures, tables, chart and raw-data checks of the slow-follower experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.slow.report;

import org.jspecify.annotations.NullMarked;
