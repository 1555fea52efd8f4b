/** Findings, figures, tables and raw-data checks of the detection experiment. */
@NullMarked
package io.rvi.bench.analysis.internal.experiments.outage.sweep;

import org.jspecify.annotations.NullMarked;
