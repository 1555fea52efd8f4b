/**
 * Has one package for each experiment, and the words in which tables state their settings. Start
 * with {@code latency.LatencyExperiment}.
 */
@NullMarked
package io.rvi.bench.internal.experiments;

import org.jspecify.annotations.NullMarked;
