/**
 * The {@code detection} experiment: measures outages and false failure detections for several
 * failure detection timeouts. Start with {@code DetectionExperiment}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.outage.sweep;

import org.jspecify.annotations.NullMarked;
