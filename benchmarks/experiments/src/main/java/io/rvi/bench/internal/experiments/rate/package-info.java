/**
 * Measures latency as a function of the offered rate, and finds the highest rate that a cluster
 * sustains. Start with {@code RateExperiment}, which plans the trials, and then read {@code
 * RateRun}.
 */
@NullMarked
package io.rvi.bench.internal.experiments.rate;

import org.jspecify.annotations.NullMarked;
