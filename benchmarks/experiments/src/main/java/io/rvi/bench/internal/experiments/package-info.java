/**
 * Contains one package for each experiment, and the phrases that describe their settings in tables.
 * Start with {@code latency.LatencyExperiment}.
 */
@NullMarked
package io.rvi.bench.internal.experiments;

import org.jspecify.annotations.NullMarked;
