/** Findings, figures, tables and raw-data checks of the detection experiment. */
@NullMarked
package io.rvi.bench.internal.experiments.outage.sweep.analysis;

import org.jspecify.annotations.NullMarked;
